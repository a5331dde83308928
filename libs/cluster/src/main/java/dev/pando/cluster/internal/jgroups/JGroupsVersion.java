package dev.pando.cluster.internal.jgroups;

import org.jgroups.Version;

/// Compares the JGroups version on the class path with the required one.
///
/// Nodes with different minor versions refuse each other. Pando also uses internals of JGroups, which change with the
/// minor version: without this check a node would end with a `NoSuchMethodError`. So this class uses nothing else of
/// JGroups.
public final class JGroupsVersion {

    private static final int MAJOR = 5;
    private static final int MINOR = 5;

    private JGroupsVersion() {}

    /// Refuses another JGroups on the class path than the one that is needed.
    ///
    /// @throws IllegalStateException when there is one; the message says what to do
    public static void check() {
        check(Version.getMajor(), Version.getMinor(), Version.printVersion());
    }

    static void check(int major, int minor, String version) {
        if (major != MAJOR || minor != MINOR) {
            throw new IllegalStateException("JGroups " + version
                    + " is on the class path, and this release of Pando needs "
                    + MAJOR + "." + MINOR
                    + ": nodes with another version would refuse it. Have your build use a version "
                    + MAJOR + "." + MINOR + ".x of org.jgroups:jgroups; its dependency management may say otherwise");
        }
    }

    /// The reason for refusing a node with another version.
    static String other(short version) {
        return "it runs JGroups " + Version.print(version) + ", and this node " + Version.printVersion()
                + ": nodes with two minor versions form no cluster";
    }
}
