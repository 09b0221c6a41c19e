package dev.kaptan.agent.plan;

/** The current probe results of one running container. */
public record ProbeResults(ProbeResult startup, ProbeResult liveness, ProbeResult readiness) {

    public enum ProbeResult {
        UNKNOWN,
        SUCCESS,
        FAILURE
    }

    /** The initial state: assumed alive, not started and not ready. */
    public static final ProbeResults UNPROBED =
            new ProbeResults(ProbeResult.UNKNOWN, ProbeResult.UNKNOWN, ProbeResult.UNKNOWN);

    public ProbeResults withStartup(ProbeResult probeResult) {
        return new ProbeResults(probeResult, liveness, readiness);
    }

    public ProbeResults withLiveness(ProbeResult probeResult) {
        return new ProbeResults(startup, probeResult, readiness);
    }

    public ProbeResults withReadiness(ProbeResult probeResult) {
        return new ProbeResults(startup, liveness, probeResult);
    }
}
