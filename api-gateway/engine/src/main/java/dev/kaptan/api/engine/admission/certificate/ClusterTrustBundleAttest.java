package dev.kaptan.api.engine.admission.certificate;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.plugin.authorization.Authorizer;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Allows only users with the {@code attest} permission for a signer to write that signer's
 * ClusterTrustBundles.
 */
public final class ClusterTrustBundleAttest implements ValidatingAdmissionPlugin {

    private final SignerPermissionChecker permissions;

    public ClusterTrustBundleAttest(Authorizer authorizer) {
        this.permissions = new SignerPermissionChecker(authorizer);
    }

    @Override
    public void validate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        ObjectNode bundle = request.object();
        if (bundle == null
                || !request.isFor(SignerPermissionChecker.GROUP, "clustertrustbundles")) {
            return;
        }
        String signer = Json.text(bundle, "spec", "signerName");
        if (!signer.isEmpty()
                && !isGarbageCollection(bundle, request.oldObject())
                && !permissions.allows(request.user(), "attest", signer)) {
            throw request.forbidden(
                    "user not permitted to attest for signerName \"%s\"".formatted(signer));
        }
    }

    /** Returns whether an update changes only what the garbage collector needs to change. */
    private static boolean isGarbageCollection(ObjectNode bundle, @Nullable ObjectNode old) {
        return old != null && withoutOwnership(bundle).equals(withoutOwnership(old));
    }

    private static ObjectNode withoutOwnership(ObjectNode bundle) {
        ObjectNode copy = bundle.deepCopy();
        MetadataFields.of(copy).remove(List.of("ownerReferences", "finalizers", "managedFields"));
        return copy;
    }
}
