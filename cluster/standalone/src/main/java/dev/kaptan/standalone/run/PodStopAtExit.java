package dev.kaptan.standalone.run;

import dev.kaptan.agent.shutdown.HostShutdownDetector;
import dev.kaptan.agent.worker.NodePodStopper;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.engine.StoppedNodeCleaner;
import dev.kaptan.standalone.platform.StopSignal;
import dev.kaptan.standalone.snapshot.volumes.PodPauser;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Stops the Pods that cannot outlive the cluster's process: at the host's shutdown, and when a
 * signal ends a cluster in the foreground. Their hooks may need DNS and the API, so call it while
 * the services still run (ADR 83).
 */
record PodStopAtExit(Path dataDirectory, NodeEngine engine, StopSignal stop) {

    private static final Logger LOG = LoggerFactory.getLogger(PodStopAtExit.class);

    /**
     * Does nothing unless the process is exiting.
     *
     * @param nodeShutdown how long the agents take for a graceful node shutdown, which replaces
     *     this
     */
    void run(Duration nodeShutdown) {
        var layout = new DataDirectoryLayout(dataDirectory);
        try {
            if (nodeShutdown.isZero()
                    && HostShutdownDetector.byProcess()
                    && engine.mayBeRunning()
                    && !layout.podUids().isEmpty()
                    && (Files.exists(layout.foregroundMarker())
                            || HostShutdownDetector.bySystemd())) {
                stop.extendTimeout(NodePodStopper.TIMEOUT);
                new PodPauser(layout).resume();
                StoppedNodeCleaner.stopServedPods(engine, StoppedNodeCleaner.allIn(dataDirectory));
            }
        } catch (IOException | ContainerRuntimeException e) {
            LOG.warn("Failed to stop the Pods before the services: {}", e.getMessage());
        }
    }
}
