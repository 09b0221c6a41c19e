#!/bin/sh
exec java $FLINK_TM_JVM_MEM_OPTS org.apache.flink.kubernetes.taskmanager.KubernetesTaskExecutorRunner --configDir /opt/flink/conf "$@"
