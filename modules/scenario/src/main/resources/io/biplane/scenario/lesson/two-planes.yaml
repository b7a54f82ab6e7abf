scenario: Two planes behind one port

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters: { shop: { ranges: 1 }, blog: { ranges: 1 } }

load:
  app: { virtual_cluster: shop, workload: kv, clients: 3, rate: 20/s, keys: 100 }

lesson:
  steps:
    - title: One database, or three?
      explain: >
        You run databases for two teams. One has a shop, the other a blog. Each wants a database of its own, and you want only one set of
        machines to look after.

        The console shows your answer: three machines, called nodes, that together form a cluster. On them run three virtual clusters. To a
        client, each looks like a complete SQL database.

        `shop` and `blog` are data planes: they hold the applications' tables and run their queries. `system` is the control plane. It belongs to
        you, the operator, and manages the nodes and the other virtual clusters.

        All three share one port. A client picks one when it connects, with `options=-ccluster=shop`. This lesson tests how separate they are.

    - title: Who can see the neighbours?
      explain: >
        `SHOW VIRTUAL CLUSTERS` lists the virtual clusters. We send it twice: first to `system`, then to `shop`.

        Both times we are `root`, the most powerful user there is.
      predict:
        question: What does root get in shop?
        choices:
          The same list: blog
          Only shop itself: shop
          An error: ERROR
      act:
        - { in: system, type: "SELECT name FROM [SHOW VIRTUAL CLUSTERS]", id: list-in-system }
        - { in: shop, type: "SELECT name FROM [SHOW VIRTUAL CLUSTERS]", id: list-in-shop }
      reveal:
        - { label: In shop, value: result(list-in-shop), expect: "ERROR: only the system tenant" }
        - { label: In system, value: result(list-in-system), expect: blog }
      conclude: >
        The shop's root rules the shop and nothing else. It cannot even learn that the blog exists.

        The message says "tenant". That is another word for a virtual cluster: like a tenant in a house, it has its own flat and no key to the others.

    - title: Can the operator read your tables?
      explain: >
        The shop creates a table `orders` and inserts a row. The row is stored on the nodes that you manage.

        Then you, the operator, connect to `system` and query that table.
      predict:
        question: What does `SELECT item FROM orders` return in system?
        choices:
          The shop's row: tea
          An empty table: no rows
          An error, because there is no such table: "ERROR: does not exist"
      act:
        - { in: shop, type: "CREATE TABLE orders (id INT PRIMARY KEY, item TEXT)" }
        - { in: shop, type: "INSERT INTO orders VALUES (1, 'tea')" }
        - { in: system, type: SELECT item FROM orders, id: read-in-system }
        - { in: blog, type: SELECT item FROM orders, id: read-in-blog }
        - { in: shop, type: SELECT item FROM orders, id: read-in-shop }
      reveal:
        - { label: In system, value: result(read-in-system), expect: "ERROR: does not exist" }
        - { label: In blog, value: result(read-in-blog), expect: "ERROR: does not exist" }
        - { label: In shop, value: result(read-in-shop), expect: tea }
      conclude: >
        The error is not "permission denied". In `system` the name `orders` means nothing, because each virtual cluster has its own catalog of tables.

        Underneath, all rows live in one sorted key-value store. Every key starts with the id of its virtual cluster, and the nodes refuse a data
        plane's request for another one's keys.

    - title: One name, two users
      explain: >
        The shop hires Ada and makes her an administrator. The blog also has an Ada, who has only just started.

        In PostgreSQL, users are shared by all databases of a server, so a second `CREATE USER ada` would fail.
      predict:
        question: Can the blog create a user ada after the shop has done so?
        choices:
          "Yes": succeeded
          No, the name is taken: failed
      act:
        - { in: shop, type: CREATE USER ada }
        - { in: shop, type: GRANT admin TO ada }
        - { in: blog, type: CREATE USER ada, id: second-ada }
        - { in: shop, type: SHOW USERS, id: roles-in-shop }
        - { in: blog, type: SHOW USERS, id: roles-in-blog }
      reveal:
        - { label: CREATE USER in blog, value: outcome(second-ada), expect: succeeded }
        - { label: Users and their roles in shop, value: result(roles-in-shop), expect: "ada {admin}" }
        - { label: Users and their roles in blog, value: result(roles-in-blog), expect: "ada {}" }
      conclude: >
        These are two people who happen to share a name. Users, passwords and grants are rows in each virtual cluster's own tables.

        So a virtual cluster is more than a database or a schema. You can give a team full administrator rights without giving it anyone else's data.

    - title: Whose settings?
      explain: >
        A cluster setting changes how the database behaves for all sessions. `sql.defaults.distsql` says whether a query may be spread over
        several nodes. Its default is `auto`.

        The shop turns it off. We wait until all nodes have heard of that, and then look at the blog.
      predict:
        question: What is the setting in blog?
        choices:
          off, since it is a cluster setting: "off"
          Still auto: auto
      act:
        - { in: shop, type: "SET CLUSTER SETTING sql.defaults.distsql = 'off'" }
        - wait: 2s
        - { in: blog, type: SHOW CLUSTER SETTING sql.defaults.distsql, id: setting-in-blog }
        - { in: shop, type: SHOW CLUSTER SETTING sql.defaults.distsql, id: setting-in-shop }
      reveal:
        - { label: In blog, value: result(setting-in-blog), expect: auto }
        - { label: In shop, value: result(setting-in-shop), expect: "off" }
      conclude: >
        For the shop, "the cluster" is its own virtual cluster. It can tune its SQL as it likes, and the blog does not notice.

    - title: The operator has the last word
      explain: >
        So far the planes look like equals. They are not.

        From `system`, you now set the shop's setting to `on`. Then the shop's root tries to turn it off again.
      predict:
        question: Which value does the shop end up with?
        choices:
          off, because the last change wins: "off"
          on, because the operator wins: "on"
      act:
        - { in: system, type: "ALTER VIRTUAL CLUSTER shop SET CLUSTER SETTING sql.defaults.distsql = 'on'" }
        - wait: 2s
        - { in: shop, type: "SET CLUSTER SETTING sql.defaults.distsql = 'off'", id: undo }
        - { in: shop, type: SHOW CLUSTER SETTING sql.defaults.distsql, id: final }
      reveal:
        - { label: The shop's setting, value: result(final), expect: "on" }
        - { label: The shop's attempt, value: result(undo), expect: "ERROR: overridden" }
      conclude: >
        Control goes one way. The control plane creates, configures and stops data planes. A data plane has its own data, users and settings, and no
        say over anything else.

        The next two lessons ask what happens to one plane when the other fails.

  exercise:
    task: >
      A third team wants a wiki. Give it a virtual cluster `wiki` that takes clients, and create a table `pages` there.

      Time is running again, and the prompt at the bottom is yours. The list in front of it picks the virtual cluster.
    hint: >
      Only `system` can run `CREATE VIRTUAL CLUSTER`. A new virtual cluster has no SQL servers until `ALTER VIRTUAL CLUSTER … START SERVICE SHARED`.
    speed: 3
    check:
      - wait: 2s
      - { in: system, type: "SELECT service_mode FROM [SHOW VIRTUAL CLUSTERS] WHERE name = 'wiki'", id: service }
      - { in: wiki, type: SELECT count(*) FROM pages, id: pages }
    goals:
      - { label: Service mode of wiki, value: result(service), expect: shared, otherwise: "Create `wiki` from `system`, and then start its service." }
      - { label: Reading pages in wiki, value: outcome(pages), expect: succeeded, otherwise: "A table belongs to the virtual cluster in which it was created. Pick `wiki` in front of the prompt." }
    answer:
      - { in: system, type: CREATE VIRTUAL CLUSTER wiki }
      - { in: system, type: ALTER VIRTUAL CLUSTER wiki START SERVICE SHARED }
      - wait: 3s
      - { in: wiki, type: "CREATE TABLE pages (title TEXT PRIMARY KEY)" }
    conclude: >
      The control plane made the virtual cluster and started its SQL servers. The table is the wiki's own affair.

      Now stop the service and start it again. Is the table still there? What does that say about where a data plane keeps its data?
    wrong:
      - misses: Service mode of wiki
        act: [{ in: system, type: CREATE VIRTUAL CLUSTER wiki }]
        undo: [{ in: system, type: DROP VIRTUAL CLUSTER wiki }]
      - misses: Reading pages in wiki
        act:
          - { in: system, type: CREATE VIRTUAL CLUSTER wiki }
          - { in: system, type: ALTER VIRTUAL CLUSTER wiki START SERVICE SHARED }
          - { in: system, type: "CREATE TABLE pages (title TEXT PRIMARY KEY)" }

  recap: >
    Virtual clusters share nodes and a port, but each has its own tables, users and settings. The control plane creates, configures and stops the data
    planes, and they have no say over it.
