package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.ContainerRuntimeException.Kind;

import java.util.concurrent.Semaphore;

/** Starts containers, a few at a time: more only compete for the host's CPUs. */
final class DockerContainerStarter {

    private final DockerEngineClient engine;
    private final Semaphore turns;

    DockerContainerStarter(DockerEngineClient engine, int atOnce) {
        this.engine = engine;
        this.turns = new Semaphore(atOnce, true);
    }

    void start(String id) {
        turns.acquireUninterruptibly();
        try {
            DockerExceptionTranslator.translated(Kind.START, () -> engine.commands().startContainerCmd(id).exec());
        } finally {
            turns.release();
        }
    }
}
