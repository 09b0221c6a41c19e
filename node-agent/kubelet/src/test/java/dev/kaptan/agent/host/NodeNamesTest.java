package dev.kaptan.agent.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.network.dns.NodeDnsServer;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.NodeBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

class NodeNamesTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Test
    void clusterDnsResolvesANodeToItsInternalAddresses(@TempDir Path etc) throws IOException {
        var resolvConf = Files.writeString(etc.resolve("resolv.conf"), "nameserver 127.0.0.254\n");
        var settings =
                new NodeDnsServer.Settings(
                        "cluster.local", "10.244.0.1", "10.244.0.1", resolvConf, null);
        var node =
                new NodeBuilder()
                        .withNewMetadata()
                        .withName("worker.example")
                        .endMetadata()
                        .withNewStatus()
                        .addNewAddress("192.0.2.1", "InternalIP")
                        .addNewAddress("fd00::1", "InternalIP")
                        .addNewAddress("198.51.100.1", "ExternalIP")
                        .endStatus()
                        .build();
        try (var api = new TestApiServer();
                var informers = new SharedInformers(api.client, SkippedObjectListener.toLog());
                var dns =
                        NodeDnsServer.start(
                                informers, () -> informers, settings, (_, _, _) -> {})) {
            api.create(node);
            api.updateStatus(node);
            informers.start();

            Polling.await(TIMEOUT)
                    .until(() ->
                            lookUp(dns, "Worker.example.", Type.A).equals(List.of("192.0.2.1")));
            assertThat(lookUp(dns, "worker.example.", Type.AAAA))
                    .containsExactly("fd00:0:0:0:0:0:0:1");
        }
    }

    private static List<String> lookUp(NodeDnsServer dns, String name, int type)
            throws IOException {
        var resolver =
                new SimpleResolver(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), dns.port()));
        resolver.setTimeout(TIMEOUT);
        var query = Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN));
        return resolver.send(query).getSection(Section.ANSWER).stream()
                .map(Record::rdataToString)
                .toList();
    }
}
