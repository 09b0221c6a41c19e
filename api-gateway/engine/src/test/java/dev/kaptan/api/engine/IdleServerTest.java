package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Tests the background activity of an idle server. */
class IdleServerTest {

    private static final String LEVELS =
            "/apis/flowcontrol.apiserver.k8s.io/v1/prioritylevelconfigurations";

    private record UpdateRecordingPlugin(Queue<String> updated) implements MutatingAdmissionPlugin {

        @Override
        public boolean handles(Operation operation) {
            return operation == Operation.UPDATE;
        }

        @Override
        public void mutate(AdmissionRequest request) {
            updated.add(request.resource().resource());
        }
    }

    /** Otherwise webhooks would be called every few seconds indefinitely. */
    @Test
    @Timeout(60)
    void admissionIsNotInvokedForUnchangedObjects() throws InterruptedException {
        var updated = new ConcurrentLinkedQueue<String>();

        try (var cluster = new TestServer(Set.of(), new UpdateRecordingPlugin(updated))) {
            int all = cluster.get(LEVELS).path("items").size();
            cluster.delete(LEVELS);
            // The server syncs the endpoints before it recreates these.
            Polling.await("the levels")
                    .until(() -> cluster.get(LEVELS).path("items").size() >= all);
        }
        assertThat(updated).doesNotContain("endpoints", "endpointslices");
    }
}
