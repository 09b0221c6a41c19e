package dev.kaptan.benchmarks.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.network.proxy.PrivilegedHostAccess;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Verifies that the benchmark exercises what the node agent really does; otherwise its results
 * would be meaningless.
 */
@Timeout(120)
class ServiceProxyFixtureTest {

    private final BlockingQueue<String> scripts = new LinkedBlockingQueue<>();

    private final PrivilegedHostAccess host =
            new PrivilegedHostAccess() {
                @Override
                public String runNft(String script) {
                    scripts.add(script);
                    return "";
                }

                @Override
                public boolean run(List<String> command) {
                    return true;
                }

                @Override
                public void setKernelFlag(Path file, boolean on) {}
            };

    @Test
    void writesAllRulesInOneTransactionAndThenOnlyTheChangedEndpoint() throws Exception {
        var services = new SampleServices(300);
        try (var api = FakeServiceApiServer.of(services);
                var proxy = new ServiceProxyFixture(api.url(), host)) {
            proxy.start();
            var whole = scripts.take();
            while (whole.startsWith("list ")) {
                whole = scripts.take(); // leftovers of an earlier proxy
            }
            for (int i = 0; i < services.count(); i++) {
                assertThat(whole)
                        .contains(SampleServices.address(i) + " . tcp . 80 : ")
                        .contains(SampleServices.endpoint(i, 0) + " . 8080")
                        .contains(SampleServices.endpoint(i, 1) + " . 8080");
            }

            api.replaceEndpoint(7, SampleServices.spareEndpoint(0));
            var change = scripts.take();
            while (!change.contains(SampleServices.spareEndpoint(0))) {
                change = scripts.take(); // a check whether the table exists
            }
            assertThat(change).hasSizeLessThan(1_000);
        }
    }
}
