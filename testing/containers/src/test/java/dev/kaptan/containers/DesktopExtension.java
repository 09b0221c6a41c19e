package dev.kaptan.containers;

import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.testing.SimulatedDesktop;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Starts the engine that {@code DOCKER_HOST} names, once for all test classes. */
final class DesktopExtension implements BeforeAllCallback, ParameterResolver {

    @Override
    public void beforeAll(ExtensionContext context) {
        assumeThat(SimulatedDesktop.isSupported())
                .as("root, and tools/install-test-tools")
                .isTrue();
        desktop(context);
    }

    private static SimulatedDesktop desktop(ExtensionContext context) {
        var directory =
                Path.of(URI.create(System.getenv("DOCKER_HOST")).getPath()).getParent().getParent();
        var store = context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL);
        store.computeIfAbsent(FileChannel.class, type -> awaitTurn(directory), FileChannel.class);
        return store.computeIfAbsent(
                SimulatedDesktop.class,
                type -> SimulatedDesktop.start(directory, "busybox:1.36"),
                SimulatedDesktop.class);
    }

    /** All checkouts on this host use the same directory, and a start removes what is in it. */
    private static FileChannel awaitTurn(Path directory) {
        try {
            var lock =
                    FileChannel.open(
                            Path.of(directory + ".lock"),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE);
            lock.lock();
            return lock;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == SimulatedDesktop.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return desktop(context);
    }
}
