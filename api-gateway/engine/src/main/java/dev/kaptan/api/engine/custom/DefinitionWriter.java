package dev.kaptan.api.engine.custom;

import dev.kaptan.api.engine.auth.User;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.write.Change;
import dev.kaptan.api.engine.write.Part;
import dev.kaptan.api.engine.write.Target;
import dev.kaptan.api.engine.write.WritePipeline;

import tools.jackson.databind.node.ObjectNode;

import java.util.function.Function;

/** Writes the status of definitions, as any client does. */
final class DefinitionWriter {

    static final User SELF = User.of("system:apiserver", User.MASTERS_GROUP);
    static final String MANAGER = "kube-apiserver";

    private final Resource definitions;
    private final WritePipeline pipeline;

    DefinitionWriter(Resource definitions, WritePipeline pipeline) {
        this.definitions = definitions;
        this.pipeline = pipeline;
    }

    /**
     * Changes a definition; nothing is written where nothing changes or another definition has the
     * name by now.
     *
     * @param change pure, is called again where it was overtaken
     * @return the definition as it is then
     * @throws dev.kaptan.api.model.status.ApiException NotFound where it is gone
     */
    Definition write(Definition definition, Function<Definition, ObjectNode> change) {
        var target = new Target(definitions, "status", "", definition.name(), SELF, MANAGER, false);
        return new Definition(
                pipeline.write(
                                target,
                                Part.STATUS,
                                Change.ofExisting(
                                        target,
                                        old -> {
                                            var now = new Definition(old);
                                            ObjectNode changed =
                                                    now.uid().equals(definition.uid())
                                                            ? change.apply(now)
                                                            : old;
                                            return changed.deepCopy();
                                        }))
                        .object());
    }
}
