package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.network.event.WarningEventReporter;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.ServiceBuilder;

import org.junit.jupiter.api.Test;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One Service may have thousands of external IPs, and all other Services wait for its rules. */
class ExternalIpFilterTest {

    private static List<String> thousands(String network) {
        return IntStream.range(0, 5_000)
                .mapToObj(i -> "%s.%d.%d".formatted(network, i / 250, i % 250))
                .toList();
    }

    @Test
    void readsHostAddressesOncePerService() {
        var requested = new AtomicInteger();
        var external =
                new ExternalIpFilter(
                        ServicePlanTest.SETTINGS,
                        () -> {
                            requested.incrementAndGet();
                            return Set.of("10.211.0.1");
                        });
        var desired =
                Stream.concat(
                                thousands("10.211").stream(),
                                Stream.of("192.0.2.1", "127.0.0.1", "10.96.0.1", "10.97.0.1"))
                        .toList();
        assertThat(external.allowed(desired)).containsExactly("10.211.0.1", "192.0.2.1");
        assertThat(requested).hasValue(1);
    }

    @Test
    void oneServiceDoesNotFillTheEventQueue() {
        var reported = new ArrayList<String>();
        var service =
                new ServiceBuilder()
                        .withNewMetadata()
                        .withNamespace("a")
                        .withName("b")
                        .withUid("1")
                        .endMetadata()
                        .build();
        var addressWarnings =
                new ServiceAddressWarningReporter(
                        new WarningEventReporter(
                                (object, reason, message) -> reported.add(message),
                                InstantSource.system()),
                        (namespace, name) -> service);
        addressWarnings.setRejectedAddresses(new ObjectKey("a", "b"), thousands("10.96"));
        addressWarnings.report(new DesiredNftRules(), Set.of(), Set.of(), List.of());
        addressWarnings.report(new DesiredNftRules(), Set.of(), Set.of(), List.of());
        assertThat(reported).hasSize(ServiceAddressWarningReporter.MAX_EVENTS_PER_SERVICE);
    }
}
