package dev.kaptan.scheduler.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.scheduler.loop.UnknownOutcomeException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ApiBinderTest {

    private final TestApiServer api = new TestApiServer();
    private final StoredPod pod = new StoredPod(api.client, null);
    private final ApiBinder binder = new ApiBinder(api.client);

    @AfterEach
    void stop() {
        api.close();
    }

    @Test
    void bindsExactlyThatPod() {
        assertThatThrownBy(() -> binder.bind(pod.deletedPodWithSameName(), "n1"))
                .isInstanceOf(ApiRequestException.class);
        assertThat(pod.current().getSpec().getNodeName()).isNull();
        binder.bind(pod.info(), "n1");
        assertThat(pod.current().getSpec().getNodeName()).isEqualTo("n1");
    }

    @Test
    void propagatesTheReasonForARejection() {
        var name = pod.info();
        binder.bind(name, "n2");
        assertThatThrownBy(() -> binder.bind(name, "n1"))
                .isInstanceOf(ApiRequestException.class)
                .hasMessageEndingWith("pod a is already assigned to node \"n2\"");
    }

    @Test
    void succeedsIfThePodWasBoundDespiteAnError() {
        var name = pod.info();
        binder.bind(name, "n1");
        long before = api.requests();
        binder.bind(name, "n1");
        assertThat(api.requests()).isEqualTo(before + 2);
    }

    /** A request that timed out may still be applied later. */
    @Test
    void distinguishesRejectionsFromMissingResponses() {
        var name = pod.info();
        for (int code : new int[] {408, 500, 504}) {
            api.failNext("POST", "/binding", code);
            assertThatThrownBy(() -> binder.bind(name, "n1"))
                    .isInstanceOf(UnknownOutcomeException.class);
        }
        api.failNext("POST", "/binding", 403);
        assertThatThrownBy(() -> binder.bind(name, "n1")).isInstanceOf(ApiRequestException.class);
    }

    @Test
    void aRecreatedPodOnThatNodeDoesNotCountAsBound() {
        binder.bind(pod.info(), "n1");
        assertThatThrownBy(() -> binder.bind(pod.deletedPodWithSameName(), "n1"))
                .isInstanceOf(ApiRequestException.class);
    }

    @Test
    void doesNotFetchAPodThatWasDeleted() {
        var name = pod.info();
        api.client.resource(pod.current()).withGracePeriod(0).delete();
        long before = api.requests();
        assertThatThrownBy(() -> binder.bind(name, "n1")).isInstanceOf(ApiRequestException.class);
        assertThat(api.requests()).isEqualTo(before + 1);
    }
}
