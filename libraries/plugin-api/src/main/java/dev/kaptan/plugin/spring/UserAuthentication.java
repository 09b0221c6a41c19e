package dev.kaptan.plugin.spring;

import dev.kaptan.plugin.authentication.User;

import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.core.GrantedAuthority;

import java.util.ArrayList;
import java.util.List;

/**
 * The caller of an API request, as Spring Security's managers and events get it. Its authorities
 * are the user's groups, without a prefix. The anonymous user is not authenticated.
 */
public final class UserAuthentication extends AbstractAuthenticationToken {

    private static final long serialVersionUID = 1L;

    /** Spring Security's own authority rejects a blank name, which a group may have. */
    private record Group(String name) implements GrantedAuthority {
        @Override
        public String getAuthority() {
            return name;
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private final transient User user;

    /** Wraps a user whose credentials have been verified, or who is impersonated. */
    public UserAuthentication(User user) {
        super(groups(user));
        this.user = user;
        super.setAuthenticated(!user.name().equals(User.ANONYMOUS));
    }

    private static List<Group> groups(User user) {
        var groups = new ArrayList<Group>(user.groups().size());
        user.groups().forEach(name -> groups.add(new Group(name)));
        return groups;
    }

    /** Returns the user, with its UID and extra attributes. */
    @Override
    public User getPrincipal() {
        return user;
    }

    @Override
    public String getName() {
        return user.name();
    }

    /** Returns an empty string, because no token or certificate is kept. */
    @Override
    public Object getCredentials() {
        return "";
    }
}
