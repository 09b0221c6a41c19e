package dev.kaptan.agent.plan;

/** What the probes of one running container found so far. */
public record ProbeResults(ProbeResult startup, ProbeResult liveness, ProbeResult readiness) {

    public enum ProbeResult {
        UNKNOWN,
        SUCCESS,
        FAILURE
    }

    /** Nothing probed yet: alive until proven otherwise, not started and not ready. */
    public static final ProbeResults UNPROBED =
            new ProbeResults(ProbeResult.UNKNOWN, ProbeResult.UNKNOWN, ProbeResult.UNKNOWN);

    public ProbeResults withStartup(ProbeResult verdict) {
        return new ProbeResults(verdict, liveness, readiness);
    }

    public ProbeResults withLiveness(ProbeResult verdict) {
        return new ProbeResults(startup, verdict, readiness);
    }

    public ProbeResults withReadiness(ProbeResult verdict) {
        return new ProbeResults(startup, liveness, verdict);
    }
}
