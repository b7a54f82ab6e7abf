package io.biplane.sql.catalog;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.sql.privilege.Acl;
import io.biplane.sql.privilege.DatabaseAccess;
import io.biplane.sql.privilege.PrivilegeSet;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The part of a descriptor that holds owners and grants. */
@NullMarked
final class AclCodec {
    private AclCodec() {}

    static void write(ByteWriter out, DatabaseAccess access) {
        write(out, access.database());
        write(out, access.schema());
        for (SortedMap<String, Acl> defaults :
                List.of(access.defaults(), access.schemaDefaults())) {
            out.list(defaults.values(), acl -> write(out, acl));
        }
    }

    static void write(ByteWriter out, Acl acl) {
        out.text(acl.owner()).varint(acl.grants().size());
        acl.grants().forEach((grantee, privileges) -> out.text(grantee).text(privileges.stored()));
    }

    static DatabaseAccess access(ByteReader in) {
        return new DatabaseAccess(acl(in), acl(in), defaults(in), defaults(in));
    }

    static Acl acl(ByteReader in) {
        String owner = in.text();
        TreeMap<String, PrivilegeSet> grants = new TreeMap<>();
        for (long left = in.varint(); left > 0; left--) {
            grants.put(in.text(), PrivilegeSet.parse(in.text()));
        }
        return new Acl(owner, grants);
    }

    private static SortedMap<String, Acl> defaults(ByteReader in) {
        TreeMap<String, Acl> defaults = new TreeMap<>();
        for (long left = in.varint(); left > 0; left--) {
            Acl acl = acl(in);
            defaults.put(acl.owner(), acl);
        }
        return defaults;
    }
}
