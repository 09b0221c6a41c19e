package dev.kaptan.api.engine.endpoints.output;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.status.ApiException;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The negotiated response format.
 *
 * @param include how much of each object a table row contains
 * @param subresource whether the response is that of a subresource
 */
public record OutputFormat(
        Syntax syntax, View view, IncludeObjectPolicy include, boolean subresource) {

    OutputFormat(Syntax syntax, View view, IncludeObjectPolicy include) {
        this(syntax, view, include, false);
    }

    /** The serialization format. */
    public enum Syntax {
        JSON("application/json"),
        YAML("application/yaml"),
        PROTOBUF("application/vnd.kubernetes.protobuf");

        private final String mediaType;

        Syntax(String mediaType) {
            this.mediaType = mediaType;
        }

        public String mediaType() {
            return mediaType;
        }
    }

    /** The representation of objects. */
    public enum View {
        OBJECT,
        TABLE,
        METADATA
    }

    /** The {@code includeObject} parameter of table requests. */
    public enum IncludeObjectPolicy {
        NONE,
        METADATA,
        OBJECT
    }

    public static final OutputFormat JSON =
            new OutputFormat(Syntax.JSON, View.OBJECT, IncludeObjectPolicy.METADATA);

    private static final List<String> STATUS_WITHOUT_TABLE =
            List.of("DeviceTaintRule", "ResourceClaim");
    private static final String STREAM = ";stream=watch";

    private static final List<String> OFFERED =
            Arrays.stream(Syntax.values()).map(Syntax::mediaType).toList();

    private static final List<String> OFFERED_STREAMS =
            List.of(Syntax.JSON.mediaType() + STREAM, Syntax.PROTOBUF.mediaType() + STREAM);

    /**
     * Picks the first clause of the Accept header that can be served. Custom resources have no
     * protobuf form, but their metadata does.
     *
     * @throws ApiException NotAcceptable if no clause can be served
     */
    public static OutputFormat negotiate(Kind kind, ApiRequest request) {
        if (kind.isTyped()
                && STATUS_WITHOUT_TABLE.contains(kind.kind())
                && request.info().subresource().equals("status")) {
            return negotiateObject(request);
        }
        return negotiate(request, format -> kind.isTyped() || !format.objectInProtobuf());
    }

    /**
     * Like {@link #negotiate(Kind, ApiRequest)}, for responses without a table form: reviews,
     * tokens and evictions.
     */
    public static OutputFormat negotiateObject(ApiRequest request) {
        return negotiate(request, format -> format.view() != View.TABLE);
    }

    /**
     * Like {@link #negotiate(Kind, ApiRequest)}, for watch events.
     *
     * @throws ApiException NotAcceptable for YAML, which has no watch format
     */
    public static OutputFormat negotiateWatch(Kind kind, ApiRequest request) {
        OutputFormat format = negotiate(kind, request);
        if (format.syntax() == Syntax.YAML) {
            throw ApiException.notAcceptable(OFFERED_STREAMS);
        }
        return format;
    }

    /**
     * Returns the format for an error Status.
     *
     * @param accept the Accept header; JSON is used if it lists no supported format
     */
    public static OutputFormat ofStatus(String accept) {
        return accepted(accept)
                .filter(format -> format.view() == View.OBJECT)
                .findFirst()
                .orElse(JSON);
    }

    private static OutputFormat negotiate(ApiRequest request, Predicate<OutputFormat> offered) {
        boolean subresource = !request.info().subresource().isEmpty();
        var format =
                request.accept().equals("*/*") || request.accept().equals(Syntax.JSON.mediaType())
                        ? JSON
                        : accepted(request.accept())
                                .filter(offered)
                                .findFirst()
                                .orElseThrow(() -> ApiException.notAcceptable(OFFERED));
        var include = format.view() == View.TABLE ? request.query().first("includeObject") : "";
        return new OutputFormat(format.syntax(), format.view(), include(include), subresource);
    }

    /** Returns the supported formats that the client accepts, most preferred first. */
    private static Stream<OutputFormat> accepted(String accept) {
        return AcceptClause.byPreference(accept).stream()
                .map(AcceptClause::format)
                .filter(Objects::nonNull);
    }

    private boolean objectInProtobuf() {
        return syntax == Syntax.PROTOBUF && view == View.OBJECT;
    }

    /** The media type of a watch's events. */
    public String streamType() {
        return syntax == Syntax.JSON ? syntax.mediaType() : syntax.mediaType() + STREAM;
    }

    private static IncludeObjectPolicy include(String parameter) {
        return switch (parameter) {
            case "", "Metadata" -> IncludeObjectPolicy.METADATA;
            case "None" -> IncludeObjectPolicy.NONE;
            case "Object" -> IncludeObjectPolicy.OBJECT;
            default ->
                    throw ApiException.badRequest(
                            "unrecognized includeObject value: \"" + parameter + "\"");
        };
    }
}
