package dev.kaptan.service.inprocess;

import java.io.InputStream;
import java.util.List;
import java.util.Map;

/**
 * The response to an {@link InProcessRequest}.
 *
 * @param body complete, or a {@link ResponsePipe} that the server is still writing
 */
public record InProcessResponse(int code, Map<String, List<String>> headers, InputStream body) {}
