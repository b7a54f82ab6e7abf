package io.biplane.storage.engine;

import io.biplane.base.codec.DeclaredLength;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Key;
import io.biplane.base.key.Padding;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.base.random.SimRandom;
import io.biplane.kernel.disk.Damage;
import io.biplane.kernel.disk.Damageable;
import io.biplane.kernel.disk.Disposable;
import io.biplane.kernel.host.DamagedStoreException;
import io.biplane.storage.cache.Block;
import io.biplane.storage.cache.BlockCache;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;

/**
 * The data of one engine: the ordered index of versions, the local records, and the store behind
 * them. It is what lies on a machine's disk, so it outlives the process and its {@link MvccEngine}.
 *
 * <p>Invariant: the index has exactly the versions the store has; no chain in it is empty;
 * {@link #usedBytes()} is the sum over both keyspaces.
 */
final class MvccVolume implements Damageable, Disposable {
    private final VersionStore store;
    private final TreeMap<Key, VersionChain> versions;
    private final TreeMap<Key, byte[]> locals;
    /** Of the spans whose deltas have been read. */
    private final List<WriteIndex> writeIndexes = new ArrayList<>();

    private long usedBytes;
    /** Of the process that has the volume open. */
    private BlockCache cache = new BlockCache(BlockCache.BYTES_DEFAULT);

    MvccVolume(VersionStore store) {
        this(store, new TreeMap<>(), new TreeMap<>());
    }

    /** A volume over what {@code store} already holds. */
    MvccVolume(
            VersionStore store, TreeMap<Key, VersionChain> versions, TreeMap<Key, byte[]> locals) {
        this.store = store;
        this.versions = versions;
        this.locals = locals;
        Block block = new Block();
        for (VersionChain chain : versions.values()) {
            block = block.isFull() ? new Block() : block;
            lay(chain, block);
            for (int i = 0; i < chain.count(); i++) {
                usedBytes += chain.bytesOf(chain.slot(i));
            }
        }
        locals.forEach((key, value) -> usedBytes += key.length() + DeclaredLength.of(value));
    }

    VersionStore store() {
        return store;
    }

    /** Another process opens the volume, with nothing of it in memory. */
    void openedWith(BlockCache emptyCache) {
        cache = emptyCache;
    }

    BlockCache cache() {
        return cache;
    }

    /**
     * A block is as large as its keys were when they came: later versions of a key lie behind, and
     * whoever wants the newest does not read them.
     */
    private static void lay(VersionChain chain, Block block) {
        chain.join(block);
        block.grow(chain.bytesOf(chain.newest()));
    }

    /** A new key goes where the one before it lies, while there is room. Padding lies apart. */
    private Block blockFor(Key key) {
        Map.Entry<Key, VersionChain> before = versions.lowerEntry(key);
        return before == null || before.getValue().block().isFull() || Padding.isKey(key)
                ? new Block()
                : before.getValue().block();
    }

    @Override
    public void dispose() {
        store.dispose();
    }

    long usedBytes() {
        return usedBytes;
    }

    /**
     * The chain of {@code key}, null when there is none: the hot path of every read, hence no
     * Optional.
     */
    VersionChain chain(Key key) {
        return versions.get(key);
    }

    NavigableMap<Key, VersionChain> chains(Span span) {
        return versions.subMap(span.start(), true, span.end(), false);
    }

    /** Built at the first call, and at the first after a version of the span was removed. */
    WriteIndex writeIndex(Span span) {
        return existingIndex(span).orElseGet(() -> {
            writeIndexes.add(new WriteIndex(span, chains(span).values()));
            return writeIndexes.getLast();
        });
    }

    private Optional<WriteIndex> existingIndex(Span span) {
        for (WriteIndex index : writeIndexes) {
            if (index.span().equals(span)) {
                return Optional.of(index);
            }
        }
        return Optional.empty();
    }

    /** In key order, the span's chains that have a version above a time, and perhaps the others. */
    Collection<VersionChain> mayBeWrittenAfter(Span span, Timestamp after) {
        Optional<WriteIndex> index = existingIndex(span);
        return index.isPresent()
                ? index.get().writtenAfter(after)
                : chains(span).values();
    }

    private void insert(VersionChain chain, VersionStore.Slot slot) {
        chain.insert(slot);
        for (WriteIndex index : writeIndexes) {
            if (index.span().contains(chain.key())) {
                index.onPut(chain, slot.at());
            }
        }
    }

    Optional<byte[]> local(Key key) {
        return Optional.ofNullable(locals.get(key));
    }

    NavigableMap<Key, byte[]> locals(Span span) {
        return locals.subMap(span.start(), true, span.end(), false);
    }

    /**
     * Makes the batch's changes.
     *
     * @return the way back
     * @throws StoreFullException when they do not fit; all is as before then
     * @throws DamagedStoreException when one of them meets a damaged version; likewise
     */
    UndoLog apply(WriteBatch batch) {
        UndoLog undo = new UndoLog();
        store.begin(batch);
        try {
            List<WriteOperation> operations = batch.operations();
            for (int i = 0; i < operations.size(); i++) {
                perform(operations.get(i), undo, false);
            }
        } catch (StoreFullException | DamagedStoreException | InvariantViolation failure) {
            undo.run(this);
            throw failure;
        } finally {
            store.end();
        }
        return undo;
    }

    /**
     * Does again what a killed process may have left half done: versions found with other content
     * are replaced.
     */
    void redo(WriteBatch batch) {
        UndoLog unused = new UndoLog();
        batch.operations().forEach(operation -> perform(operation, unused, true));
    }

    private void perform(WriteOperation operation, UndoLog undo, boolean redo) {
        switch (operation) {
            case WriteOperation.Put put -> put(put.version(), undo, redo);
            case WriteOperation.PutLocal put -> putLocal(put.key(), put.value(), undo);
            case WriteOperation.Remove remove ->
                remove(remove.key(), remove.at(), (chain, index) -> removeAt(chain, index, undo));
            case WriteOperation.RemoveLocal remove -> removeLocal(remove.key(), undo);
            case WriteOperation.Clear clear -> clear(clear.span(), undo);
            case WriteOperation.ClearLocals clear -> clearLocals(clear.span(), undo);
            case WriteOperation.CollectGarbage collect ->
                collectGarbage(collect.span(), collect.threshold(), undo);
            case WriteOperation.Import load -> load(load.snapshot(), undo, redo);
        }
    }

    private void put(Version version, UndoLog undo, boolean replace) {
        Key key = version.key();
        VersionChain chain = versions.get(key);
        if (chain == null) {
            VersionStore.Slot slot = store.put(version);
            VersionChain added = new VersionChain(key);
            insert(added, slot);
            lay(added, blockFor(key));
            versions.put(key, added);
            usedBytes += added.bytesOf(slot);
            if (!DeclaredLength.isPreloaded(version.value())) {
                added.block().inMemtableOf(cache);
            }
        } else {
            int present = chain.indexOf(version.at());
            if (present >= 0) {
                Version before = store.load(chain.key(), chain.slot(present));
                if (sameContent(before, version)) {
                    return;
                }
                if (!replace && !undo.added(key, version.at())) {
                    throw new InvariantViolation(before + " is to be overwritten by " + version);
                }
                undo.add(new UndoLog.Removed(before));
                drop(chain, present);
            }
            VersionStore.Slot slot = store.put(version);
            insert(chain, slot);
            usedBytes += chain.bytesOf(slot);
            chain.block().inMemtableOf(cache);
            if (chain.count() == 1) {
                versions.put(key, chain); // replacing the only version had emptied the chain
            }
        }
        undo.add(new UndoLog.Added(key, version.at()));
    }

    private static boolean sameContent(Version one, Version other) {
        return one.tombstone() == other.tombstone() && Arrays.equals(one.value(), other.value());
    }

    private void remove(Key key, Timestamp at, ObjIntConsumer<VersionChain> takeOut) {
        VersionChain chain = versions.get(key);
        int index = chain == null ? -1 : chain.indexOf(at);
        if (index >= 0) {
            takeOut.accept(chain, index);
            if (chain.count() == 0) {
                versions.remove(key);
            }
        }
    }

    /** Takes one version out and notes it; the caller drops an emptied chain from the index. */
    private void removeAt(VersionChain chain, int index, UndoLog undo) {
        undo.add(new UndoLog.Removed(store.load(chain.key(), chain.slot(index))));
        drop(chain, index);
    }

    private void drop(VersionChain chain, int index) {
        VersionStore.Slot slot = chain.slot(index);
        store.remove(chain.key(), slot);
        chain.removeAt(index);
        writeIndexes.removeIf(writes -> writes.span().contains(chain.key()));
        usedBytes -= chain.bytesOf(slot);
    }

    private void clear(Span span, UndoLog undo) {
        for (Iterator<VersionChain> i = chains(span).values().iterator(); i.hasNext(); ) {
            VersionChain chain = i.next();
            while (chain.count() > 0) {
                removeAt(chain, 0, undo);
            }
            i.remove();
        }
    }

    private void collectGarbage(Span span, Timestamp threshold, UndoLog undo) {
        for (Iterator<VersionChain> i = chains(span).values().iterator(); i.hasNext(); ) {
            VersionChain chain = i.next();
            int newest = chain.indexAtOrBelow(threshold);
            // Oldest first: if the process is killed on the way, no older value comes back to life.
            for (; newest > 0; newest--) {
                removeAt(chain, 0, undo);
            }
            if (newest == 0 && chain.slot(0).tombstone()) {
                removeAt(chain, 0, undo);
            }
            if (chain.count() == 0) {
                i.remove();
            }
        }
    }

    private void putLocal(Key key, byte[] value, UndoLog undo) {
        store.putLocal(key, value);
        byte[] before = locals.put(key, value);
        usedBytes += DeclaredLength.of(value)
                + (before == null ? key.length() : -DeclaredLength.of(before));
        undo.add(new UndoLog.Local(key, Optional.ofNullable(before)));
    }

    private void removeLocal(Key key, UndoLog undo) {
        byte[] before = locals.get(key);
        if (before != null) {
            store.removeLocal(key);
            locals.remove(key);
            usedBytes -= key.length() + DeclaredLength.of(before);
            undo.add(new UndoLog.Local(key, Optional.of(before)));
        }
    }

    private void clearLocals(Span span, UndoLog undo) {
        List<Key> keys = List.copyOf(locals(span).keySet());
        keys.forEach(key -> removeLocal(key, undo));
    }

    private void load(SpanSnapshot snapshot, UndoLog undo, boolean redo) {
        snapshot.versionSpans().forEach(span -> clear(span, undo));
        snapshot.localSpans().forEach(span -> clearLocals(span, undo));
        snapshot.versions().forEach(version -> put(version, undo, redo));
        snapshot.locals().forEach(local -> putLocal(local.key(), local.value(), undo));
    }

    /** Undoes one step; used when a batch does not fit and at power loss. */
    void takeBack(UndoLog.Step step) {
        UndoLog unused = new UndoLog();
        switch (step) {
            // Without a look at the value, which may have been damaged since.
            case UndoLog.Added added -> remove(added.key(), added.at(), this::drop);
            case UndoLog.Removed removed -> put(removed.version(), unused, false);
            case UndoLog.Local local
            when local.before().isPresent() ->
                putLocal(local.key(), local.before().get(), unused);
            case UndoLog.Local local -> removeLocal(local.key(), unused);
        }
    }

    /**
     * Damages one version's value; no index, count or size shows it, only reading it does. Which
     * way makes no difference: each gives a block whose checksum is wrong.
     */
    @Override
    public Optional<String> damage(Damage damage, SimRandom random) {
        int left = versions.isEmpty() ? 0 : random.nextInt(versions.size());
        for (VersionChain chain : versions.values()) {
            if (left-- == 0) {
                int index = random.nextInt(chain.count());
                VersionStore.Slot sound = chain.slot(index);
                chain.removeAt(index);
                chain.insert(VersionStore.Damaged.of(sound));
                return Optional.of(damage + " at " + chain.key() + " at " + sound.at());
            }
        }
        return Optional.empty();
    }
}
