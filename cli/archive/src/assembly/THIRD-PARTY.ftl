Kaptan includes the libraries below. The directories beside this file have the license and notice files from their jars.
Their sources are on Maven Central, under the same coordinates.

Kaptan's API schemas and protocol definitions are derived from those of Kubernetes, the Gateway API, etcd, containerd
and the Container Storage Interface, which are licensed under Apache-2.0.

The native executable also includes parts of OpenJDK and GraalVM Community Edition, which are licensed under
GPL-2.0 with the Classpath Exception: https://openjdk.org/legal/gplv2+ce.html, https://github.com/oracle/graal
<#list dependencyMap as entry>
<#assign library = entry.getKey()/>

${library.groupId}:${library.artifactId}:${library.version}
<#if library.url??>
    ${library.url}
</#if>
<#list library.licenses as license>
    ${license.name!""} ${license.url!""}
</#list>
</#list>
