package dev.kaptan.cluster.intercept;

/** The client behind one request, and whether that request has changed an object. */
public final class Author {

    private final String name;
    private final boolean component;
    private final String verb;
    private volatile boolean hasWritten;

    /**
     * @param component whether it is part of the cluster, such as a controller
     * @param verb the request's verb and subresource, such as {@code update status}
     */
    public Author(String name, boolean component, String verb) {
        this.name = name;
        this.component = component;
        this.verb = verb;
    }

    public String name() {
        return name;
    }

    public boolean isComponent() {
        return component;
    }

    public String verb() {
        return verb;
    }

    public boolean hasWritten() {
        return hasWritten;
    }

    public void markWritten() {
        hasWritten = true;
    }
}
