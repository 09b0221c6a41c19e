package dev.kaptan.cli.it;

import static dev.kaptan.cli.it.ModelHost.TIMEOUT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.testing.ExternalCommand;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A workload that runs while a command saves the state, and shows later whether that was one moment
 * (ADR 133). A counter goes to a claim on the first node, to one on the last, and to a ConfigMap.
 * Meanwhile one Job ends, and another only after the command. It needs real containers.
 */
record ModelLedger(ModelHost host) {

    /** The label of its objects, which are no part of the model's data. */
    static final String LABEL = "ledger";

    private static final List<String> CLAIMS = List.of("ledger-first", "ledger-last");
    private static final List<String> JOBS = List.of("early", "late");

    /** The arguments are the name and the node. */
    private static final String RECORDER =
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: %1$s, labels: {ledger: "true"}, annotations: {volume.kubernetes.io/selected-node: %2$s}}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: %1$s, labels: {ledger: "true"}}
            spec:
              terminationGracePeriodSeconds: 0
              volumes: [{name: data, persistentVolumeClaim: {claimName: %1$s}}]
              containers:
              - name: recorder
                image: busybox:1.36
                volumeMounts: [{name: data, mountPath: /data}]
                command: [nc, -ll, -p, "80", -e, sh, -c, 'read n && echo $n >/data/new && mv /data/new /data/n && echo ok']
            ---
            """;

    /** The arguments are the name and the condition for its end. */
    private static final String JOB =
            """
            apiVersion: batch/v1
            kind: Job
            metadata: {name: %1$s, labels: {ledger: "true"}}
            spec:
              backoffLimit: 0
              template:
                metadata: {labels: {ledger: "true"}}
                spec:
                  restartPolicy: Never
                  terminationGracePeriodSeconds: 0
                  volumes: [{name: data, persistentVolumeClaim: {claimName: ledger-first}}]
                  containers:
                  - name: job
                    image: busybox:1.36
                    volumeMounts: [{name: data, mountPath: /data}]
                    command: [sh, -c, 'cd /data; echo started >>%1$s; until %2$s; do sleep 0.2; done; echo ended >>%1$s']
            ---
            """;

    private static final String COUNTER =
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: ledger, labels: {ledger: 'true'}}}";

    /** Repeats each write until it is acknowledged, so a fault only delays it. */
    private static final String WRITER =
            """
            for n in $(seq 100000); do
              for address in %s; do
                until [ "$(echo $n | busybox nc -w 5 $address 80)" = ok ]; do sleep 0.1; done
              done
              until kubectl --kubeconfig=%s --cache-dir=%s patch configmap ledger -p "{\\"data\\":{\\"n\\":\\"$n\\"}}"; do sleep 0.1; done
            done
            """;

    /** A command that saves the state. */
    interface Save {
        void run() throws Exception;
    }

    /**
     * Runs a command under this workload, and removes the workload afterwards.
     *
     * @param earlyEnd the count at which the first Job ends
     */
    void during(Save command, List<String> nodes, int earlyEnd) throws Exception {
        host.kaptan("image", "load", SimulatedHost.saveBusybox(host.data.getParent())).orThrow();
        var manifest =
                RECORDER.formatted(CLAIMS.getFirst(), nodes.getFirst())
                        + RECORDER.formatted(CLAIMS.getLast(), nodes.getLast())
                        + JOB.formatted(
                                "early",
                                "[ -e finish ] || [ 0$(cat n) -ge %d ]".formatted(earlyEnd))
                        + JOB.formatted("late", "[ -e finish ]")
                        + COUNTER;
        host.kubectl(manifest, "create", "--validate=false", "-f", "-").orThrow();
        await("jsonpath={.status.ready}=1", "jobs", "--selector=" + LABEL);
        await("condition=Ready", "pods", "--selector=" + LABEL);
        try (var writer = startWriter()) {
            writer.awaitOutput("patched", TIMEOUT);
            command.run();
        }
        Files.createFile(volume(CLAIMS.getFirst()).resolve("finish"));
        await("condition=Complete", "jobs", "--selector=" + LABEL);
        remove();
    }

    private ExternalCommand.BackgroundProcess startWriter() {
        var addresses = CLAIMS.stream().map(pod -> field("pod/" + pod, ".status.podIP")).toList();
        return host.host.startShell(
                WRITER.formatted(
                        String.join(" ", addresses),
                        host.data.resolve("kubeconfig"),
                        host.data.resolveSibling("kubectl")));
    }

    /** Checks the workload that a load, a restore or a clone has brought back, and removes it. */
    void assertOneMoment() throws IOException {
        if (host.kubectl("", "get", "configmap", "ledger", "--ignore-not-found")
                .orThrow()
                .isEmpty()) {
            return;
        }
        int first = count(CLAIMS.getFirst());
        int last = count(CLAIMS.getLast());
        int stored = Integer.parseInt(field("configmap/ledger", ".data.n"));
        assertThat(first >= last && last >= stored && stored >= first - 1)
                .as("one moment of %d and %d in the volumes and %d in the API", first, last, stored)
                .isTrue();
        for (var job : JOBS) {
            var conditions =
                    TestCluster.eventually(
                            "the end of the Job " + job,
                            TIMEOUT,
                            () -> field("job/" + job, ".status.conditions[*].type"),
                            types -> types.matches(".*\\b(Complete|Failed)\\b.*"));
            var lines = Files.readAllLines(volume(CLAIMS.getFirst()).resolve(job));
            assertThat(lines).as("the runs of " + job).containsOnlyOnce("started");
            if (conditions.contains("Complete")) {
                assertThat(lines).as("the result of " + job).contains("ended");
            }
        }
        remove();
    }

    private int count(String claim) throws IOException {
        return Integer.parseInt(Files.readString(volume(claim).resolve("n")).strip());
    }

    private Path volume(String claim) throws IOException {
        return new ModelWorkload(host, true).volume(claim);
    }

    private String field(String object, String path) {
        return host.kubectl("", "get", object, "-o=jsonpath={" + path + "}").orThrow();
    }

    private void await(String condition, String... objects) {
        new ModelWorkload(host, true).await(condition, objects);
    }

    /** Waits for the volumes too, which would keep the last node from being removed. */
    private void remove() throws IOException {
        var volumes = List.of(volume(CLAIMS.getFirst()), volume(CLAIMS.getLast()));
        host.kubectl("", "delete", "jobs,pods,configmaps,pvc", "--selector=" + LABEL).orThrow();
        for (var volume : volumes) {
            await("delete", "pv/" + volume.getFileName());
            TestCluster.eventually("the end of " + volume, TIMEOUT, () -> !Files.exists(volume));
        }
    }
}
