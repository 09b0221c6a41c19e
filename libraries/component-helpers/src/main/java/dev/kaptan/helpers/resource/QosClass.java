package dev.kaptan.helpers.resource;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.List;

/**
 * A Pod's <a href="https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/">quality of service
 * class</a>.
 */
public enum QosClass {
    GUARANTEED("Guaranteed"),
    BURSTABLE("Burstable"),
    BEST_EFFORT("BestEffort");

    /** The requests and limits of a container or a Pod. An absent amount is zero. */
    public interface Requirements {
        BigDecimal request(String resource);

        BigDecimal limit(String resource);
    }

    private static final List<String> RESOURCES = List.of("cpu", "memory");

    private final String apiName;

    QosClass(String apiName) {
        this.apiName = apiName;
    }

    /** Returns the value used in {@code status.qosClass}. */
    public String apiName() {
        return apiName;
    }

    /**
     * Returns whether a Pod's {@code spec.resources} decide its class. Empty ones did before 1.37,
     * and the class of a Pod never changes.
     *
     * @param hasAmounts whether they have a request or a limit
     * @param recorded the Pod's {@code status.qosClass}
     */
    public static boolean decidesAlone(boolean hasAmounts, @Nullable String recorded) {
        return hasAmounts || BEST_EFFORT.apiName.equals(recorded);
    }

    /**
     * Computes the QoS class like upstream's {@code ComputePodQOS}.
     *
     * @param podLevel the Pod's {@code spec.resources}; unless null, the containers are ignored
     *     (KEP-2837)
     * @param containers the containers and init containers
     */
    public static QosClass of(@Nullable Requirements podLevel, List<Requirements> containers) {
        boolean any = false;
        boolean guaranteed = true;
        for (var each : podLevel == null ? containers : List.of(podLevel)) {
            for (var resource : RESOURCES) {
                BigDecimal request = each.request(resource);
                BigDecimal limit = each.limit(resource);
                any |= request.signum() > 0 || limit.signum() > 0;
                guaranteed &= limit.signum() > 0 && limit.compareTo(request) == 0;
            }
        }
        return !any ? BEST_EFFORT : guaranteed ? GUARANTEED : BURSTABLE;
    }
}
