package dev.kaptan.api.engine.rest.subresource;

import dev.kaptan.api.engine.admission.AdmissionChain;
import dev.kaptan.api.engine.authentication.token.ServiceAccountTokenService;
import dev.kaptan.api.engine.authentication.token.TokenClaims;
import dev.kaptan.api.engine.authentication.token.TokenClaims.BoundObjectRef;
import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.rest.write.ManagedFieldsRecorder;
import dev.kaptan.api.engine.rest.write.RequestBodyDecoder;
import dev.kaptan.api.engine.rest.write.WriteTarget;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.engine.storage.object.UidGenerator;
import dev.kaptan.api.model.decode.ObjectDecoder.DecodedObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.release.DisabledFields;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;

/** Serves {@code serviceaccounts/token}, which issues tokens for TokenRequests. */
public final class TokenSubresource {

    private static final long DEFAULT_SECONDS = 3600;
    private static final long MIN_SECONDS = 600;

    /**
     * The lifetime that admission requests for a Pod's default token. As upstream, such a token
     * lasts {@link #EXTENSION} instead, because some applications read it only once.
     */
    private static final long EXTENDED_SECONDS = 3607;

    private static final Duration EXTENSION = Duration.ofDays(365);

    private final ServedResources resources;
    private final Kind requestKind;
    private final ServiceAccountTokenService tokens;
    private final SubresourceCreateAdmission admission;
    private final KubernetesRelease release;
    private final Clock clock;
    private final RandomGenerator random;

    public TokenSubresource(
            ServedResources resources,
            ServiceAccountTokenService tokens,
            AdmissionChain admission,
            Clock clock,
            RandomGenerator random) {
        this.admission = new SubresourceCreateAdmission(admission);
        this.resources = resources;
        this.requestKind =
                Objects.requireNonNull(
                        resources.kinds().byKind("authentication.k8s.io", "v1", "TokenRequest"));
        this.release = resources.kinds().release();
        this.tokens = tokens;
        this.clock = clock;
        this.random = random;
    }

    public ApiResponse serve(ServedResource serviceAccounts, ApiRequest request) {
        OutputFormat format = OutputFormat.negotiateObject(request);
        var info = request.info();
        ObjectNode account = require(serviceAccounts, info.namespace(), info.name());
        DecodedObject decoded = RequestBodyDecoder.object(requestKind, request);
        ObjectNode body = decoded.object();
        requireSameAccount(body, account);
        DisabledFields.drop(release, requestKind.schema(), body, null);
        WriteTarget target = WriteTarget.of(serviceAccounts, request);
        defaultLifetime(body);
        ManagedFieldsRecorder.recordUnstored(requestKind, request, body, clock);
        applyDefaults(body);
        List<String> warnings = admission.admit(target, decoded, this::applyDefaults);
        Instant now = clock.instant();
        TokenClaims claims = claims(account, body, now);
        ObjectNode response = body.deepCopy();
        fill(response, account, claims);
        return ResponseEncoder.tree(201, response, format, warnings);
    }

    /** Defaults the token's lifetime and audiences before validating admission sees them. */
    private void applyDefaults(ObjectNode body) {
        defaultLifetime(body);
        ObjectNode spec = Json.ensureObject(body, "spec");
        if (spec.path("audiences").isEmpty()) {
            spec.putArray("audiences").add(tokens.issuer());
        }
    }

    private static void defaultLifetime(ObjectNode body) {
        ObjectNode spec = Json.ensureObject(body, "spec");
        if (!spec.hasNonNull("expirationSeconds")) {
            spec.set("expirationSeconds", Json.number(DEFAULT_SECONDS));
        }
    }

    private static void requireSameAccount(ObjectNode request, ObjectNode account) {
        String uid = MetadataFields.uid(request);
        if (!uid.isEmpty() && !uid.equals(MetadataFields.uid(account))) {
            throw ApiException.conflict(
                    "authentication.k8s.io",
                    "TokenRequest",
                    MetadataFields.name(account),
                    "the UID in the token request (%s) does not match the UID of the service account (%s)"
                            .formatted(uid, MetadataFields.uid(account)));
        }
    }

    private void fill(ObjectNode response, ObjectNode account, TokenClaims claims) {
        ObjectNode metadata = MetadataFields.of(response).retain("managedFields");
        metadata.put("name", MetadataFields.name(account)).put("namespace", claims.namespace());
        metadata.put("uid", MetadataFields.uid(account));
        metadata.put("creationTimestamp", MetadataFields.format(claims.issuedAt()));
        ObjectNode spec = Json.ensureObject(response, "spec");
        var audiences = spec.putArray("audiences");
        claims.audiences().forEach(audiences::add);
        spec.put(
                "expirationSeconds",
                claims.announcedExpiry().getEpochSecond() - claims.issuedAt().getEpochSecond());
        response.putObject("status")
                .put("token", tokens.sign(claims))
                .put("expirationTimestamp", MetadataFields.format(claims.announcedExpiry()));
    }

    private TokenClaims claims(ObjectNode account, ObjectNode body, Instant now) {
        List<String> audiences =
                Json.at(body, "spec", "audiences").valueStream().map(a -> a.asString("")).toList();
        JsonNode bound = Json.at(body, "spec", "boundObjectRef");
        BoundObjects to = bound(account, bound);
        rejectAttestations(body);
        Instant expiry = now.plusSeconds(seconds(body));
        boolean extended =
                to.pod() != null
                        && seconds(body) == EXTENDED_SECONDS
                        && audiences.stream().allMatch(tokens.issuer()::equals);
        return new TokenClaims(
                UidGenerator.next(random),
                tokens.issuer(),
                audiences,
                now,
                extended ? now.plus(EXTENSION) : expiry,
                extended ? expiry : null,
                MetadataFields.namespace(account),
                reference(account),
                to.pod(),
                to.secret(),
                to.node());
    }

    /** They are for tokens that are bound to a webhook, which is an alpha feature. */
    private static void rejectAttestations(ObjectNode body) {
        Field attestations = Field.of(body).get("spec", "attestations");
        if (!attestations.isEmpty()) {
            attestations.invalid(
                    "attestations may only be specified with a webhook bound object reference");
            throw ApiException.invalid(
                    "authentication.k8s.io", "TokenRequest", "", attestations.causes());
        }
    }

    private static long seconds(ObjectNode body) {
        long seconds = Json.at(body, "spec", "expirationSeconds").asLong(0);
        if (seconds < MIN_SECONDS) {
            throw invalid(seconds, "may not specify a duration less than 10 minutes");
        }
        if (seconds > ServiceAccountTokenService.MAX_LIFETIME_SECONDS) {
            throw invalid(seconds, "may not specify a duration larger than 2^32 seconds");
        }
        return seconds;
    }

    private static ApiException invalid(long seconds, String why) {
        var cause =
                new Cause(
                        "FieldValueInvalid",
                        "Invalid value: " + seconds + ": " + why,
                        "spec.expirationSeconds");
        return ApiException.invalid("authentication.k8s.io", "TokenRequest", "", List.of(cause));
    }

    /** The objects that a token is bound to; deleting them invalidates it. */
    private record BoundObjects(
            @Nullable BoundObjectRef pod,
            @Nullable BoundObjectRef secret,
            @Nullable BoundObjectRef node) {}

    private BoundObjects bound(ObjectNode account, JsonNode ref) {
        String namespace = MetadataFields.namespace(account);
        String name = ref.path("name").asString("");
        if (!ref.isObject()) {
            return new BoundObjects(null, null, null);
        }
        return switch (ref.path("kind").asString("")) {
            case "Pod" -> boundToPod(account, object("pods", namespace, name, ref));
            case "Secret" ->
                    new BoundObjects(
                            null, reference(object("secrets", namespace, name, ref)), null);
            case "Node" -> new BoundObjects(null, null, reference(object("nodes", "", name, ref)));
            default ->
                    throw ApiException.badRequest(
                            "cannot bind token to object of type %s, Kind=%s"
                                    .formatted(
                                            Json.text(ref, "apiVersion")
                                                    .replaceFirst(".*/.*/.*", "")
                                                    .replaceFirst("^[^/]*$", "/$0"),
                                            Json.text(ref, "kind")));
        };
    }

    private BoundObjects boundToPod(ObjectNode account, ObjectNode pod) {
        if (!Json.text(pod, "spec", "serviceAccountName").equals(MetadataFields.name(account))) {
            throw ApiException.badRequest(
                    "cannot bind token for serviceaccount \"%s\" to pod running with different serviceaccount name."
                            .formatted(MetadataFields.name(account)));
        }
        String nodeName = Json.text(pod, "spec", "nodeName");
        ServedResource nodes = resources.require("", "v1", "nodes");
        StoredObject node = nodeName.isEmpty() ? null : nodes.read(nodes.key("", nodeName));
        return new BoundObjects(
                reference(pod), null, node == null ? null : reference(node.object()));
    }

    private ObjectNode object(String plural, String namespace, String name, JsonNode ref) {
        ObjectNode object = require(resources.require("", "v1", plural), namespace, name);
        String uid = ref.path("uid").asString("");
        if (!uid.isEmpty() && !uid.equals(MetadataFields.uid(object))) {
            throw ApiException.conflict(
                    "",
                    plural,
                    name,
                    "the UID in the bound object reference (%s) does not match the UID in record. The object might have been deleted and then recreated"
                            .formatted(uid));
        }
        return object;
    }

    private static ObjectNode require(ServedResource resource, String namespace, String name) {
        StoredObject stored = resource.read(resource.key(namespace, name));
        if (stored == null) {
            throw ApiException.notFound(resource.kind().group(), resource.kind().plural(), name);
        }
        return stored.object();
    }

    private static BoundObjectRef reference(ObjectNode object) {
        return new BoundObjectRef(MetadataFields.name(object), MetadataFields.uid(object));
    }
}
