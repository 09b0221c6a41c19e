package dev.kaptan.api.model.release;

import static dev.kaptan.api.model.release.KubernetesRelease.V1_35;
import static dev.kaptan.api.model.release.KubernetesRelease.V1_36;
import static dev.kaptan.api.model.release.KubernetesRelease.V1_37;

import org.jspecify.annotations.Nullable;

/**
 * Upstream's feature gates that are off in at least one supported release, each with the release
 * that enabled it by default. A name is upstream's in upper case, with underscores.
 */
public enum FeatureGate {
    CONTAINER_RESTART_RULES(V1_35),
    DEPLOYMENT_REPLICA_SET_TERMINATING_REPLICAS(V1_35),
    ENV_FILES(V1_35),
    HOSTNAME_OVERRIDE(V1_35),
    HPA_CONFIGURABLE_TOLERANCE(V1_35),
    IMAGE_VOLUME(V1_35),
    MUTABLE_CSI_NODE_ALLOCATABLE_COUNT(V1_35),

    CRD_OBSERVED_GENERATION_TRACKING(V1_36),
    DRA_CONSUMABLE_CAPACITY(V1_36),
    DRA_DEVICE_BINDING_CONDITIONS(V1_36),
    DRA_DEVICE_TAINTS(V1_36),
    DRA_EXTENDED_RESOURCE(V1_36),
    DRA_PARTITIONABLE_DEVICES(V1_36),
    IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING(V1_36),
    IN_PLACE_POD_VERTICAL_SCALING_INIT_CONTAINERS(V1_36),
    MUTABLE_POD_RESOURCES_FOR_SUSPENDED_JOBS(V1_36),
    MUTABLE_SCHEDULING_DIRECTIVES_FOR_SUSPENDED_JOBS(V1_36),
    NODE_DECLARED_FEATURES(V1_36),
    RELAXED_SERVICE_NAME_VALIDATION(V1_36),
    RESOURCE_HEALTH_STATUS(V1_36),
    RESTART_ALL_CONTAINERS_ON_CONTAINER_EXITS(V1_36),
    STRICT_IP_CIDR_VALIDATION(V1_36),

    CLUSTER_TRUST_BUNDLE_PROJECTION(V1_37),
    HPA_GENERATION(V1_37),
    HPA_SCALE_TO_ZERO(V1_37),
    MAX_UNAVAILABLE_STATEFUL_SET(V1_37),
    POD_CERTIFICATE_REQUEST(V1_37),
    VOLUME_LIMIT_SCALING(V1_37),

    API_SERVER_WEBHOOK_AUTHENTICATION_TOKEN(null),
    ATOMIC_WRITE_VOLUME_USER_FIELDS(null),
    CONTAINER_STOP_SIGNALS(null),
    COORDINATED_LEADER_ELECTION(null),
    CROSS_NAMESPACE_VOLUME_DATA_SOURCE(null),
    CSI_VOLUME_HEALTH(null),
    DRA_LIST_TYPE_ATTRIBUTES(null),
    DRA_NODE_ALLOCATABLE_RESOURCES(null),
    DRA_OPTIONAL_NODE_OPERATIONS(null),
    DRA_PARTITIONABLE_DEVICES_TYPE(null),
    EMPTY_DIR_VOLUME_MODE(null),
    EVICTION_REQUEST_API(null),
    GENERIC_WORKLOAD(null),
    GRPC_CONTAINER_PROBE_TLS(null),
    H2C_CONTAINER_PROBE(null),
    IMAGE_VOLUME_WITH_DIGEST(null),
    IN_PLACE_POD_VERTICAL_SCALING_SCHEDULER_PREEMPTION(null),
    TAINT_TOLERATION_COMPARISON_OPERATORS(null),
    VOLUME_BIND_MOUNT_OPTIONS(null),
    WORKLOAD_WITH_JOB(null);

    /** Null if no supported release enables the gate. */
    final @Nullable KubernetesRelease enabledSince;

    FeatureGate(@Nullable KubernetesRelease enabledSince) {
        this.enabledSince = enabledSince;
    }
}
