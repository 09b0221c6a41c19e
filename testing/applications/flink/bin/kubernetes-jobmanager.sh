#!/bin/sh
shift
export FLINK_CONF_DIR=/opt/flink/conf FLINK_LIB_DIR=/opt/lib
exec java -Xmx256m org.apache.flink.kubernetes.entrypoint.KubernetesApplicationClusterEntrypoint "$@"
