package dev.kaptan.network.http;

import io.netty.handler.codec.http.HttpObject;

/** Receives what a Pod's connection or stream reports about one request. */
interface BackendListener {
    /** Takes a part of the response, which it must release. */
    void onResponsePart(HttpObject part);

    /** Called when the connection or stream to the Pod ends before the response does. */
    void onBackendFailure(Throwable cause);

    default void onBackendReadComplete() {}

    default void onBackendWritabilityChanged() {}
}
