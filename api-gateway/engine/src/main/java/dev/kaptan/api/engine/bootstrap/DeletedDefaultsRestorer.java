package dev.kaptan.api.engine.bootstrap;

import dev.kaptan.api.engine.rest.write.WritePipeline;
import dev.kaptan.api.engine.rest.write.WriteTarget;
import dev.kaptan.api.model.status.ApiException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recreates deleted built-in objects. It never changes existing ones. An object is recreated only
 * if it is missing in two consecutive runs, which gives users time to replace it.
 */
final class DeletedDefaultsRestorer implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(DeletedDefaultsRestorer.class);

    /** A built-in object and where it is stored. */
    record BuiltInObject(WriteTarget target, ObjectNode object) {}

    private final Supplier<Stream<BuiltInObject>> defaults;
    private final WritePipeline pipeline;
    private final List<WriteTarget> targets;
    private Set<String> missingBefore = new HashSet<>();

    /**
     * Creates a restorer.
     *
     * @param defaults supplies the built-in objects; called again for each restore, so that they
     *     are not kept in memory
     */
    DeletedDefaultsRestorer(Supplier<Stream<BuiltInObject>> defaults, WritePipeline pipeline) {
        this.defaults = defaults;
        this.pipeline = pipeline;
        this.targets = defaults.get().map(BuiltInObject::target).toList();
    }

    @Override
    public void run() {
        Set<String> missing =
                targets.stream()
                        .filter(target -> target.resource().cache().any().get(target.key()) == null)
                        .map(WriteTarget::key)
                        .collect(Collectors.toCollection(HashSet::new));
        Set<String> due =
                missing.stream().filter(missingBefore::contains).collect(Collectors.toSet());
        missingBefore = missing;
        if (!due.isEmpty()) {
            defaults.get().filter(each -> due.contains(each.target().key())).forEach(this::create);
        }
    }

    private void create(BuiltInObject missing) {
        String key = missing.target().key();
        try {
            pipeline.create(missing.target(), missing.object());
            missingBefore.remove(key);
            LOG.info("recreated the built-in object {}, which was deleted", key);
        } catch (ApiException rejected) {
            LOG.debug("{} is not recreated yet: {}", key, rejected.getMessage());
        }
    }
}
