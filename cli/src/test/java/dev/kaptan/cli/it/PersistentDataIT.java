package dev.kaptan.cli.it;

import static dev.kaptan.cli.cluster.TestCluster.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.Map;

/** Tests that a database keeps its rows across failures of its Pod and its cluster. */
@Tag("nightly")
@NeedsEngine
class PersistentDataIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final String DATABASE =
            """
            apiVersion: v1
            kind: Service
            metadata: {name: db}
            spec: {clusterIP: None, selector: {app: db}, ports: [{name: sql, port: 5432}]}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db}
            spec:
              serviceName: db
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db}}
                spec:
                  containers:
                    - name: postgres
                      image: postgres:16
                      ports: [{name: sql, containerPort: 5432}]
                      env:
                        - {name: POSTGRES_PASSWORD, value: secret}
                        - {name: PGDATA, value: /var/lib/postgresql/data/pgdata}
                      volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
                      readinessProbe: {exec: {command: [pg_isready, -h, 127.0.0.1, -U, postgres]}, periodSeconds: 1}
              volumeClaimTemplates:
                - metadata: {name: data}
                  spec:
                    accessModes: [ReadWriteOnce]
                    resources: {requests: {storage: 1Gi}}
            """;

    @AutoClose private static LaunchedCluster cluster;

    @BeforeAll
    static void start() {
        cluster = LaunchedCluster.on(StoreBackend.chosen(), Map.of(), 1);
    }

    private static String sql(String statement) {
        cluster.get("rollout", "status", "statefulset/db", "--timeout=170s");
        return eventually(
                        "the database answers",
                        TIMEOUT,
                        () ->
                                cluster.kubectl(
                                        "exec",
                                        "db-0",
                                        "--",
                                        "psql",
                                        "-U",
                                        "postgres",
                                        "-Atc",
                                        statement),
                        result -> result.exitCode() == 0)
                .output()
                .strip();
    }

    @Test
    void rowsSurvivePodDeletionPowerLossAndStatefulSetDeletion() throws Exception {
        cluster.apply(DATABASE).orThrow();
        sql("create table if not exists t (n int)");
        sql("insert into t values (42)");
        var first = pod();
        cluster.get("delete", "pod", "db-0", "--timeout=90s");
        assertThat(sql("select n from t")).isEqualTo("42");
        assertThat(pod()).isNotEqualTo(first);

        cluster.killHard();
        for (var container : cluster.containers(true)) {
            LaunchedCluster.docker("kill", container);
        }
        cluster.start();
        assertThat(sql("select n from t")).isEqualTo("42");
        eventually(
                "usage is shown",
                TIMEOUT,
                () -> cluster.kubectl("top", "pods").output(),
                text -> text.contains("db-0"));
        assertThat(cluster.get("top", "nodes")).contains("node-1");

        cluster.get("delete", "statefulset", "db", "--timeout=120s");
        cluster.apply(DATABASE).orThrow();
        assertThat(sql("select n from t")).isEqualTo("42");

        cluster.get("delete", "statefulset/db", "pvc/data-db-0", "--timeout=120s");
        eventually(
                "the volume goes with its claim",
                TIMEOUT,
                () -> cluster.get("get", "pv", "--no-headers"),
                String::isEmpty);
    }

    private static String pod() {
        return cluster.get("get", "pod", "db-0", "-o", "jsonpath={.metadata.uid}");
    }
}
