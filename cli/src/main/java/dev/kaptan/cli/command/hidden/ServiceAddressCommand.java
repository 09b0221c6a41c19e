package dev.kaptan.cli.command.hidden;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.datadir.ApiClientFactory;

import io.fabric8.kubernetes.api.model.ServiceSpec;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Callable;

/** Prints the cluster IP and TCP port of a Service, for the Testcontainers module. */
@Command(name = "service-address", hidden = true)
public final class ServiceAddressCommand implements Callable<Integer> {

    @Parameters(index = "0")
    private String namespace = "";

    @Parameters(index = "1")
    private String name = "";

    @Parameters(index = "2")
    private int port;

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Override
    public Integer call() throws IOException {
        var cluster = selector.cluster();
        try (var client = ApiClientFactory.client(cluster.require(cluster.layout().kubeconfig()))) {
            var service = client.services().inNamespace(namespace).withName(name).get();
            if (service == null) {
                throw invalid("does not exist");
            }
            System.out.println(address(service.getSpec()));
        }
        return 0;
    }

    private String address(ServiceSpec spec) {
        if (Objects.requireNonNullElse(spec.getClusterIP(), "None").equals("None")) {
            throw invalid("has no cluster IP");
        }
        if (spec.getPorts().stream()
                .noneMatch(each -> each.getPort() == port && each.getProtocol().equals("TCP"))) {
            throw invalid("has no TCP port " + port);
        }
        return spec.getClusterIP() + ":" + port;
    }

    private UserException invalid(String reason) {
        return new UserException("the Service %s/%s %s".formatted(namespace, name, reason));
    }
}
