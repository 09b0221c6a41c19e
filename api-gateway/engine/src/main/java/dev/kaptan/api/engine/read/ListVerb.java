package dev.kaptan.api.engine.read;

import dev.kaptan.api.engine.cache.Selection;
import dev.kaptan.api.engine.cache.Snapshot;
import dev.kaptan.api.engine.cache.WatchCache;
import dev.kaptan.api.engine.output.OutputFormat;
import dev.kaptan.api.engine.output.ResponseEncoder;
import dev.kaptan.api.engine.read.ListOptions.Match;
import dev.kaptan.api.engine.request.ApiRequest;
import dev.kaptan.api.engine.request.ApiResponse;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.time.Duration;

/** The objects of a resource or of one namespace, from the cache, at the revision asked for. */
public final class ListVerb {

    /** Upstream forgets old states of its store every five minutes, whatever happens in them. */
    private static final Duration LIFETIME = Duration.ofMinutes(5);

    private final ResponseEncoder encoder;
    private final Clock clock;

    public ListVerb(ResponseEncoder encoder, Clock clock) {
        this.encoder = encoder;
        this.clock = clock;
    }

    public ApiResponse serve(Resource resource, ApiRequest request) {
        OutputFormat format = OutputFormat.negotiate(resource.kind(), request);
        ListOptions options = ListOptions.forList(resource, request.info(), request.query());
        if (!options.continueToken().isEmpty()) {
            return continued(resource, options, format);
        }
        Snapshot state = state(resource.cache(), options);
        return page(resource, state, begin(state, ""), options, format);
    }

    private ContinueToken begin(Snapshot state, String start) {
        return new ContinueToken(state.revision(), start, clock.instant().getEpochSecond());
    }

    private ApiResponse continued(Resource resource, ListOptions options, OutputFormat format) {
        ContinueToken token = ContinueToken.parse(options.continueToken());
        if (token.revision() == ContinueToken.NEWEST) {
            Snapshot newest = resource.cache().consistent();
            return page(resource, newest, begin(newest, token.start()), options, format);
        }
        long now = clock.instant().getEpochSecond();
        Snapshot state =
                now - token.since() > LIFETIME.toSeconds()
                        ? null
                        : resource.cache().exactly(token.revision());
        if (state == null) {
            var next = new ContinueToken(ContinueToken.NEWEST, token.start(), now);
            throw ApiException.continueExpired(next.encoded());
        }
        return page(resource, state, token, options, format);
    }

    private static Snapshot state(WatchCache cache, ListOptions options) {
        Long revision = options.revision();
        if (revision == null) {
            return cache.consistent();
        }
        if (revision == 0) {
            return cache.any();
        }
        boolean exact =
                options.match() == Match.EXACT
                        || (options.match() == Match.UNSET && options.limit() > 0);
        return exact ? exactly(cache, revision) : cache.notOlderThan(revision);
    }

    private static Snapshot exactly(WatchCache cache, long revision) {
        Snapshot state = cache.exactly(revision);
        if (state == null) {
            throw ApiException.expired("The resourceVersion for the provided list is too old.");
        }
        return state;
    }

    private ApiResponse page(
            Resource resource,
            Snapshot state,
            ContinueToken begin,
            ListOptions options,
            OutputFormat format) {
        Selection selection = options.selection();
        String from = begin.start().isEmpty() ? "" : selection.prefix() + begin.start();
        var page = state.list(selection, from, options.limit());
        ObjectNode metadata = Json.object();
        metadata.put("resourceVersion", Long.toString(state.revision()));
        String next = page.next();
        if (next != null) {
            String start = next.substring(selection.prefix().length());
            var token = new ContinueToken(state.revision(), start, begin.since());
            metadata.put("continue", token.encoded());
            if (selection.everything()) {
                metadata.put("remainingItemCount", page.remaining());
            }
        }
        return encoder.list(resource.kind(), resource.served(page.objects()), metadata, format);
    }
}
