package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Kinds;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Caches the kinds of all CRDs. Unchanged CRDs keep the same kind instances, so that their caches
 * and watches survive. Not thread-safe.
 */
final class CrdKindCache {

    private static final Logger LOG = LoggerFactory.getLogger(CrdKindCache.class);

    private static final Comparator<Kind> DISCOVERY_ORDER =
            Comparator.comparing(Kind::group)
                    .thenComparing(Kind::version, new KubeVersionComparator())
                    .thenComparing(Kind::plural);

    /**
     * The kinds built from one CRD.
     *
     * @param generation identifies the spec that they were built from
     * @param failure why the CRD cannot be served; empty if it can
     */
    private record CompiledCrd(
            String uid, long generation, JsonNode names, List<Kind> kinds, String failure) {
        boolean isOf(Crd crd) {
            return uid.equals(crd.uid())
                    && generation == crd.generation()
                    && names.equals(crd.acceptedNames());
        }
    }

    private final CrdKindFactory factory;
    private final Kinds builtIn;
    private Map<String, CompiledCrd> compiled = Map.of();

    CrdKindCache(CrdKindFactory factory, Kinds builtIn) {
        this.builtIn = builtIn;
        this.factory = factory;
    }

    /**
     * Returns the kinds of the CRDs in discovery order. Omits CRDs that cannot be served and kinds
     * whose name is taken.
     *
     * @param definitions the CRDs, oldest first
     */
    List<Kind> of(List<Crd> definitions) {
        Map<String, CompiledCrd> next = new HashMap<>();
        var kinds = new ArrayList<Kind>();
        Set<List<String>> taken = new HashSet<>();
        for (Crd crd : definitions) {
            CompiledCrd known = compiled.get(crd.name());
            CompiledCrd now = known != null && known.isOf(crd) ? known : compile(crd);
            next.put(crd.name(), now);
            now.kinds().stream().filter(kind -> isFree(kind, taken)).forEach(kinds::add);
        }
        compiled = next;
        kinds.sort(DISCOVERY_ORDER);
        return kinds;
    }

    /**
     * Adds the kind to {@code taken}. Returns false if it is already there or its group version is
     * built in, which upstream does not serve from CRDs either.
     */
    private boolean isFree(Kind kind, Set<List<String>> taken) {
        return builtIn.resources(kind.group(), kind.version()).stream().noneMatch(Kind::isTyped)
                && taken.add(List.of(kind.group(), kind.version(), kind.kind()));
    }

    private CompiledCrd compile(Crd crd) {
        List<Kind> kinds = List.of();
        String failure = "";
        try {
            kinds = factory.of(crd);
        } catch (RuntimeException e) {
            LOG.error("CRD {} cannot be served", crd.name(), e);
            failure = String.valueOf(e.getMessage());
        }
        return new CompiledCrd(
                crd.uid(), crd.generation(), crd.acceptedNames().deepCopy(), kinds, failure);
    }

    /** Returns why a CRD cannot be served, or an empty string if it can. */
    String failure(Crd crd) {
        CompiledCrd known = compiled.get(crd.name());
        return known == null ? "" : known.failure();
    }
}
