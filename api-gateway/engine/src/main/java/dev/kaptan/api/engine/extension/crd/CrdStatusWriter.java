package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.rest.write.UpdateFunction;
import dev.kaptan.api.engine.rest.write.WritePipeline;
import dev.kaptan.api.engine.rest.write.WriteScope;
import dev.kaptan.api.engine.rest.write.WriteTarget;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.User;

import tools.jackson.databind.node.ObjectNode;

import java.util.function.Function;

/** Writes the status of CRDs through the regular write pipeline. */
final class CrdStatusWriter {

    static final User SELF = User.of("system:apiserver", User.MASTERS_GROUP);
    static final String MANAGER = "kube-apiserver";

    private final ServedResource crds;
    private final WritePipeline pipeline;

    CrdStatusWriter(ServedResource crds, WritePipeline pipeline) {
        this.crds = crds;
        this.pipeline = pipeline;
    }

    /**
     * Updates a CRD. Writes nothing if nothing changes or the CRD has been replaced by another with
     * the same name.
     *
     * @param change a pure function, called again on conflict
     * @return the resulting CRD
     * @throws dev.kaptan.api.model.status.ApiException NotFound if the CRD has been deleted
     */
    Crd write(Crd crd, Function<Crd, ObjectNode> change) {
        var target = new WriteTarget(crds, "status", "", crd.name(), SELF, MANAGER, false);
        var written =
                pipeline.write(
                        target,
                        WriteScope.STATUS,
                        UpdateFunction.ofExisting(
                                target,
                                old -> {
                                    var now = new Crd(old);
                                    ObjectNode changed =
                                            now.uid().equals(crd.uid()) ? change.apply(now) : old;
                                    return changed.deepCopy();
                                }));
        return Crd.parse(Json.bytes(written.object()));
    }
}
