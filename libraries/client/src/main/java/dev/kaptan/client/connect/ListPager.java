package dev.kaptan.client.connect;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Reads a list in pages, so that no response exceeds the size limit of {@link
 * KubernetesClientFactory}.
 */
public final class ListPager {

    /** client-go's page size. */
    private static final long PAGE_SIZE = 500;

    /**
     * The page size used after a response was too large. A page this small fits even if every
     * object has the maximum size.
     */
    private static final long SMALL_PAGE_SIZE = 16;

    /** Requests one page, with the {@code limit} and {@code continue} of the options. */
    @FunctionalInterface
    public interface PageRequest<T extends HasMetadata, E extends Exception> {
        KubernetesResourceList<T> send(ListOptions options) throws E;
    }

    private ListPager() {}

    /** Returns the items of all pages. */
    public static <T extends HasMetadata, E extends Exception> List<T> list(
            PageRequest<T, E> request) throws E {
        try {
            return list(request, PAGE_SIZE);
        } catch (KubernetesClientException failure) {
            if (!isTooLarge(failure)) {
                throw failure;
            }
            return list(request, SMALL_PAGE_SIZE);
        }
    }

    private static <T extends HasMetadata, E extends Exception> List<T> list(
            PageRequest<T, E> request, long pageSize) throws E {
        var items = new ArrayList<T>();
        String token = null;
        do {
            var page =
                    request.send(
                            new ListOptionsBuilder()
                                    .withLimit(pageSize)
                                    .withContinue(token)
                                    .build());
            items.addAll(page.getItems());
            token = page.getMetadata() == null ? null : page.getMetadata().getContinue();
        } while (token != null && !token.isEmpty());
        return items;
    }

    private static boolean isTooLarge(@Nullable Throwable failure) {
        return failure != null
                && (failure instanceof ResponseLimitInterceptor.TooLargeException
                        || isTooLarge(failure.getCause()));
    }
}
