package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.write.UpdateFunction;
import dev.kaptan.api.engine.registry.write.WritePipeline;
import dev.kaptan.api.engine.registry.write.WriteScope;
import dev.kaptan.api.engine.registry.write.WriteTarget;

import tools.jackson.databind.node.ObjectNode;

import java.util.function.Function;

/** Writes the status of definitions, as any client does. */
final class CrdStatusWriter {

    static final User SELF = User.of("system:apiserver", User.MASTERS_GROUP);
    static final String MANAGER = "kube-apiserver";

    private final ServedResource definitions;
    private final WritePipeline pipeline;

    CrdStatusWriter(ServedResource definitions, WritePipeline pipeline) {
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
    Crd write(Crd definition, Function<Crd, ObjectNode> change) {
        var target = new WriteTarget(definitions, "status", "", definition.name(), SELF, MANAGER, false);
        return new Crd(
                pipeline.write(
                                target,
                                WriteScope.STATUS,
                                UpdateFunction.ofExisting(
                                        target,
                                        old -> {
                                            var now = new Crd(old);
                                            ObjectNode changed =
                                                    now.uid().equals(definition.uid())
                                                            ? change.apply(now)
                                                            : old;
                                            return changed.deepCopy();
                                        }))
                        .object());
    }
}
