package dev.kaptan.network.proxy;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.network.event.WarningEvents;
import static org.assertj.core.api.Assertions.assertThat;


import io.fabric8.kubernetes.api.model.ServiceBuilder;

import org.junit.jupiter.api.Test;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A user may write thousands of addresses into one Service, and all others wait for its rules. */
class ExternalIpFilterTest {

    private static List<String> thousands(String network) {
        return IntStream.range(0, 5_000)
                .mapToObj(i -> "%s.%d.%d".formatted(network, i / 250, i % 250))
                .toList();
    }

    @Test
    void theSystemIsAskedOnceForAllAddressesOfAService() {
        var asked = new AtomicInteger();
        var external =
                new ExternalIpFilter(
                        ServicePlanTest.SETTINGS,
                        () -> {
                            asked.incrementAndGet();
                            return Set.of("10.211.0.1");
                        });
        var wanted =
                Stream.concat(
                                thousands("10.211").stream(),
                                Stream.of("192.0.2.1", "127.0.0.1", "10.96.0.1", "10.97.0.1"))
                        .toList();
        assertThat(external.free(wanted)).containsExactly("10.211.0.1", "192.0.2.1");
        assertThat(asked).hasValue(1);
    }

    @Test
    void oneServiceDoesNotFillTheQueueOfEvents() {
        var told = new ArrayList<String>();
        var service =
                new ServiceBuilder()
                        .withNewMetadata()
                        .withNamespace("a")
                        .withName("b")
                        .withUid("1")
                        .endMetadata()
                        .build();
        var refusals =
                new ServiceAddressWarnings(
                        new WarningEvents(
                                (object, reason, message) -> told.add(message),
                                InstantSource.system()),
                        (namespace, name) -> service);
        refusals.follow(new ObjectKey("a", "b"), thousands("10.96"));
        refusals.tell(new DesiredRules(), Set.of());
        refusals.tell(new DesiredRules(), Set.of());
        assertThat(told).hasSize(ServiceAddressWarnings.MOST_OF_ONE);
    }
}
