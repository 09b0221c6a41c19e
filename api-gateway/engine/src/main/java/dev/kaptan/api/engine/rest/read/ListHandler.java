package dev.kaptan.api.engine.rest.read;

import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.rest.read.ListOptions.ResourceVersionMatch;
import dev.kaptan.api.engine.storage.cache.CacheSnapshot;
import dev.kaptan.api.engine.storage.cache.ObjectSelection;
import dev.kaptan.api.engine.storage.cache.WatchCache;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.time.Duration;

/** Serves list requests from the watch cache, at the requested revision. */
public final class ListHandler {

    /** How long a continue token is valid. Matches upstream's compaction interval. */
    private static final Duration CONTINUE_TOKEN_LIFETIME = Duration.ofMinutes(5);

    private final ResponseEncoder encoder;
    private final Clock clock;

    public ListHandler(ResponseEncoder encoder, Clock clock) {
        this.encoder = encoder;
        this.clock = clock;
    }

    public ApiResponse serve(ServedResource resource, ApiRequest request) {
        OutputFormat format = OutputFormat.negotiate(resource.kind(), request);
        ListOptions options = ListOptions.forList(resource, request.info(), request.query());
        if (!options.continueToken().isEmpty()) {
            return continued(resource, options, format);
        }
        CacheSnapshot state = state(resource, options);
        return page(resource, state, begin(state, ""), options, format);
    }

    private ContinueToken begin(CacheSnapshot state, String start) {
        return new ContinueToken(state.revision(), start, clock.instant().getEpochSecond());
    }

    private ApiResponse continued(
            ServedResource resource, ListOptions options, OutputFormat format) {
        ContinueToken token = ContinueToken.parse(options.continueToken());
        if (token.revision() == ContinueToken.NEWEST) {
            CacheSnapshot newest = resource.cache().consistent();
            return page(resource, newest, begin(newest, token.start()), options, format);
        }
        long now = clock.instant().getEpochSecond();
        CacheSnapshot state =
                now - token.since() > CONTINUE_TOKEN_LIFETIME.toSeconds()
                        ? null
                        : resource.exactly(token.revision());
        if (state == null) {
            var next = new ContinueToken(ContinueToken.NEWEST, token.start(), now);
            throw ApiException.continueExpired(next.encoded());
        }
        return page(resource, state, token, options, format);
    }

    private static CacheSnapshot state(ServedResource resource, ListOptions options) {
        WatchCache cache = resource.cache();
        Long revision = options.revision();
        if (revision == null) {
            return cache.consistent();
        }
        if (revision == 0) {
            return cache.any();
        }
        boolean exact =
                options.match() == ResourceVersionMatch.EXACT
                        || (options.match() == ResourceVersionMatch.UNSET && options.limit() > 0);
        return exact ? exactly(resource, revision) : cache.notOlderThan(revision);
    }

    private static CacheSnapshot exactly(ServedResource resource, long revision) {
        CacheSnapshot state = resource.exactly(revision);
        if (state == null) {
            throw ApiException.expired("The resourceVersion for the provided list is too old.");
        }
        return state;
    }

    private ApiResponse page(
            ServedResource resource,
            CacheSnapshot state,
            ContinueToken begin,
            ListOptions options,
            OutputFormat format) {
        ObjectSelection selection = options.selection();
        String warning = resource.checkUndecryptable(selection);
        String from = begin.start().isEmpty() ? "" : selection.prefix() + begin.start();
        var page = state.list(selection, from, options.limit());
        ObjectNode metadata = Json.object();
        metadata.put("resourceVersion", Long.toString(state.revision()));
        String next = page.next();
        if (next != null) {
            // A state from the store shares nothing with the cache, so it is read for each page.
            if (!resource.cache().startedAfter(state.revision())) {
                resource.cache().retainForNextPage(state);
            }
            String start = next.substring(selection.prefix().length());
            var token = new ContinueToken(state.revision(), start, begin.since());
            metadata.put("continue", token.encoded());
            if (selection.everything()) {
                metadata.put("remainingItemCount", page.remaining());
            }
        }
        var list = encoder.list(resource.kind(), resource.served(page.objects()), metadata, format);
        return warning == null ? list : list.warning(warning);
    }
}
