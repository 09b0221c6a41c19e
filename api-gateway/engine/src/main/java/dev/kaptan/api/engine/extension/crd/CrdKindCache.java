package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.kind.Kind;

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
 * The kinds of all definitions. Those of a definition that did not change stay the same objects, so
 * that their caches and watches live on. Is used by one thread at a time.
 */
final class CrdKindCache {

    private static final Logger LOG = LoggerFactory.getLogger(CrdKindCache.class);

    private static final Comparator<Kind> DISCOVERY_ORDER =
            Comparator.comparing(Kind::group)
                    .thenComparing(Kind::version, new KubeVersionComparator())
                    .thenComparing(Kind::plural);

    /**
     * What was made of a definition.
     *
     * @param generation tells its specs apart
     * @param failure why it cannot be served; empty where it can
     */
    private record CompiledCrd(
            String uid, long generation, JsonNode names, List<Kind> kinds, String failure) {
        boolean isOf(Crd definition) {
            return uid.equals(definition.uid())
                    && generation == definition.generation()
                    && names.equals(definition.acceptedNames());
        }
    }

    private final CrdKindFactory factory;
    private Map<String, CompiledCrd> made = Map.of();

    CrdKindCache(CrdKindFactory factory) {
        this.factory = factory;
    }

    /**
     * The kinds of definitions, in the order of discovery. A definition that cannot be served is
     * left out, and so is a kind whose name is taken.
     *
     * @param definitions the oldest first
     */
    List<Kind> of(List<Crd> definitions) {
        Map<String, CompiledCrd> next = new HashMap<>();
        var kinds = new ArrayList<Kind>();
        Set<List<String>> taken = new HashSet<>();
        for (Crd definition : definitions) {
            CompiledCrd known = made.get(definition.name());
            CompiledCrd now = known != null && known.isOf(definition) ? known : make(definition);
            next.put(definition.name(), now);
            now.kinds().stream().filter(kind -> isFree(kind, taken)).forEach(kinds::add);
        }
        made = next;
        kinds.sort(DISCOVERY_ORDER);
        return kinds;
    }

    /** Built-in groups and versions are not added to, as upstream. */
    private static boolean isFree(Kind kind, Set<List<String>> taken) {
        return !BuiltInKinds.kinds().versions(kind.group()).contains(kind.version())
                && taken.add(List.of(kind.group(), kind.version(), kind.kind()));
    }

    private CompiledCrd make(Crd definition) {
        List<Kind> kinds = List.of();
        String failure = "";
        try {
            kinds = factory.of(definition);
        } catch (RuntimeException e) {
            LOG.error("the definition {} cannot be served", definition.name(), e);
            failure = String.valueOf(e.getMessage());
        }
        return new CompiledCrd(
                definition.uid(),
                definition.generation(),
                definition.acceptedNames().deepCopy(),
                kinds,
                failure);
    }

    /** Why a definition cannot be served; empty where it can. */
    String failure(Crd definition) {
        CompiledCrd known = made.get(definition.name());
        return known == null ? "" : known.failure();
    }
}
