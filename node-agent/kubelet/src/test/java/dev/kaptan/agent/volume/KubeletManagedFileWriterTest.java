package dev.kaptan.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.testing.TestPods;

import io.fabric8.kubernetes.api.model.PodBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

class KubeletManagedFileWriterTest {

    /** The files exist already with the mode that a umask of 077 gives them. */
    @Test
    void everyUserOfAContainerCanReadItsNetworkFiles(@TempDir Path data) throws IOException {
        var directories = new PodDirectories(data);
        var files =
                List.of(
                        directories.hosts("u"),
                        directories.resolvConf("u"),
                        directories.hostname("u"));
        for (var file : files) {
            Files.createDirectories(file.getParent());
            Files.createFile(
                    file,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-------")));
        }
        var pod =
                new PodBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("web")
                        .withUid("u")
                        .endMetadata()
                        .withNewSpec()
                        .endSpec()
                        .build();

        new KubeletManagedFileWriter(
                        directories,
                        data.resolve("etc"),
                        () ->
                                new ClusterDnsSettings(
                                        List.of("10.96.0.10"), "cluster.local", List.of()))
                .write(pod, "sandbox", "web", List.of("10.244.0.2"));

        for (var file : files) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-r--r--");
        }
    }

    @Test
    void keepsEditsOfResolvConfAndHostnameUntilTheSandboxOrTheDnsServerChanges(@TempDir Path data)
            throws IOException {
        var directories = new PodDirectories(data);
        var server = new AtomicReference<>("10.96.0.10");
        var writer =
                new KubeletManagedFileWriter(
                        directories,
                        data.resolve("etc"),
                        () ->
                                new ClusterDnsSettings(
                                        List.of(server.get()), "cluster.local", List.of()));
        var pod = TestPods.pod("Always", TestPods.container("a"));
        var hosts = directories.hosts(TestPods.UID);
        var resolvConf = directories.resolvConf(TestPods.UID);
        var hostname = directories.hostname(TestPods.UID);
        var ips = List.of("10.244.0.2");
        writer.write(pod, "first", "web", ips);
        for (var file : List.of(hosts, resolvConf, hostname)) {
            Files.writeString(file, "mine");
        }

        writer.write(pod, "first", "web", ips);
        assertThat(resolvConf).hasContent("mine");
        assertThat(hostname).hasContent("mine");
        assertThat(hosts).content().contains("10.244.0.2\tweb");

        writer.write(pod, "second", "web", ips);
        assertThat(resolvConf).content().contains("nameserver 10.96.0.10");
        assertThat(hostname).hasContent("web");

        server.set("10.96.0.11");
        writer.write(pod, "second", "web", ips);
        assertThat(resolvConf).content().contains("nameserver 10.96.0.11");
    }
}
