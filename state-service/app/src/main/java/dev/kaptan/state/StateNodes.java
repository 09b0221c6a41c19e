package dev.kaptan.state;

import dev.kaptan.state.grpc.LocalClient;
import dev.kaptan.state.node.RatisEngine;
import dev.kaptan.state.node.StateNode;
import dev.kaptan.state.node.StorageEngine;
import dev.kaptan.state.ratis.ClusterMismatchException;
import dev.kaptan.state.ratis.JoinRejectedException;
import dev.kaptan.state.ratis.PeerPortInUseException;
import dev.kaptan.state.ratis.ReplayStalledException;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

import java.io.IOException;
import java.net.BindException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

import javax.net.ssl.SSLException;

/** Starts a store member from its properties, with or without a Spring context. */
public final class StateNodes {

    private StateNodes() {}

    /** Returns the prefixes of the properties that the storage engine binds by itself. */
    public static List<String> enginePrefixes(Environment environment) {
        return List.of(
                "kaptan.state."
                        + environment.getProperty("kaptan.state.engine", StateProperties.RATIS));
    }

    /**
     * @param embedded whether the API server calls the member directly
     */
    static StateNode start(
            StateProperties properties,
            Environment environment,
            boolean embedded,
            Supplier<String> metrics,
            StartupProgress progress,
            Consumer<LocalClient> recovered) {
        try {
            return new StateNode(
                    engine(properties, environment, progress),
                    StateSettingsFactory.grpc(properties)
                            .withLazy(embedded && properties.peerListen() == null),
                    StateSettingsFactory.retention(properties),
                    metrics,
                    client -> {
                        StateSettingsFactory.requireClientCredentials(
                                properties, client.isAuthEnabled());
                        recovered.accept(client);
                    });
        } catch (IOException e) {
            throw toInvalidSetting(properties, e);
        }
    }

    private static StorageEngine engine(
            StateProperties properties, Environment environment, StartupProgress progress) {
        return properties.engine().equalsIgnoreCase(StateProperties.RATIS)
                ? new RatisEngine(StateSettingsFactory.ratis(properties), progress::report)
                : StorageEnginePlugin.named(properties.engine())
                        .engine(properties, Binder.get(environment));
    }

    private static InvalidSettingException toInvalidSetting(
            StateProperties properties, IOException failure) {
        if (failure instanceof PeerPortInUseException) {
            return new InvalidSettingException(
                    "peer-listen", failure.getMessage() + "; choose another port", failure);
        }
        if (failure instanceof ClusterMismatchException) {
            return new InvalidSettingException(
                    "cluster-token", String.valueOf(failure.getMessage()), failure);
        }
        if (failure instanceof JoinRejectedException) {
            return new InvalidSettingException(
                    "initial-cluster", String.valueOf(failure.getMessage()), failure);
        }
        if (failure instanceof ReplayStalledException) {
            return new InvalidSettingException(
                    "data-dir",
                    failure.getMessage()
                            + "; check the host's disk and free memory, then start again",
                    failure);
        }
        if (failure.getCause() instanceof BindException) {
            return new InvalidSettingException(
                    "listen", properties.listen() + " is taken; choose another port", failure);
        }
        if (failure instanceof SSLException) {
            return new InvalidSettingException(
                    "tls", failure.getMessage() + "; specify matching PEM files", failure);
        }
        if (String.valueOf(failure.getMessage()).contains(" is damaged")) {
            return new InvalidSettingException(
                    "data-dir", String.valueOf(failure.getMessage()), failure);
        }
        return new InvalidSettingException(
                "data-dir",
                failure.getMessage()
                        + "; stop the process that uses it, repair it or use another directory",
                failure);
    }
}
