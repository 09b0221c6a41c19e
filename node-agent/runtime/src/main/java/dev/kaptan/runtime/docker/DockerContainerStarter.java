package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.ContainerRuntimeException.Kind;

import java.util.concurrent.Semaphore;

/** Starts containers with limited concurrency; more would only compete for the host's CPUs. */
final class DockerContainerStarter {

    private final DockerEngineClient engine;
    private final Semaphore permits;

    DockerContainerStarter(DockerEngineClient engine, int maxConcurrent) {
        this.engine = engine;
        this.permits = new Semaphore(maxConcurrent, true);
    }

    void start(String id) {
        permits.acquireUninterruptibly();
        try {
            DockerExceptionTranslator.translated(
                    Kind.START, () -> engine.commands().startContainerCmd(id).exec());
        } finally {
            permits.release();
        }
    }
}
