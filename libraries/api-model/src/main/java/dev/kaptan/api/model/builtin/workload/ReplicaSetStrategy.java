package dev.kaptan.api.model.builtin.workload;

/** The strategy for ReplicaSets, which have no rules beyond those of all workloads. */
public final class ReplicaSetStrategy extends WorkloadStrategy {}
