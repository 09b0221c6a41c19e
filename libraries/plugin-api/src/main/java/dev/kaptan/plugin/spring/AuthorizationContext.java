package dev.kaptan.plugin.spring;

import dev.kaptan.plugin.authorization.RequestInfo;

import java.util.List;

/**
 * The object that Spring Security's managers decide on.
 *
 * @param reasons collects why managers have abstained, for the message of a 403 response
 */
record AuthorizationContext(RequestInfo attributes, List<String> reasons) {}
