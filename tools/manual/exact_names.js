// The theme's search cuts a name such as --txt-owner-id into words, prefers any heading with one of them, and takes
// the dashes for "without". This script runs in the theme's worker, and moves the pages with the whole name to the top.

function preferExactNames(namesBySection) {
  // The types of the theme's messages.
  const SETUP = 0;
  const QUERY = 2;
  const RESULT = 3;

  // How well a section fits a name.
  const EXPLAINS = 300;
  const HAS_SPELLING = 200;
  const HAS_OTHER_SPELLING = 100;

  const sections = [];
  let wanted = "";

  // Returns the same text for all spellings of a name, such as --domain-filter and its chart value domainFilters.
  function normalize(name) {
    return splitCamelCase(name)
      .toLowerCase()
      .replace("external-dns.alpha.kubernetes.io/", "external-dns.kubernetes.io/")
      .replace(/^--(?=.+-)/, "") // a flag of one word keeps its dashes, or it would be a plain word
      .replace(/\binstances\.[^.]+/, "instances.name") // users name the bridge's instances themselves
      .replace(/\[\d*\]|s$/g, "");
  }

  function splitCamelCase(name) {
    return name.replace(/(?<=[a-z])(?=[A-Z])/g, "-");
  }

  function splitWords(text) {
    const words = text.replace(/<\/?code>/g, " ").match(/[\w./[\]-]+/g) ?? [];
    return words.map(word => word.replace(/^\[|\.$|(?<!\[)\]$/g, ""));
  }

  function readSection(entry) {
    const code = entry.text.match(/<code>.*?<\/code>/gs) ?? [];
    const words = splitWords([entry.title, ...code].join(" "));
    return {
      entry,
      explained: [...namesBySection[entry.location] ?? [], ...splitWords(entry.title)].map(normalize),
      spelled: new Set(words),
      mentioned: new Set(words.map(normalize)),
    };
  }

  // ExternalDNS reads each flag from a variable too, such as EXTERNAL_DNS_TXT_OWNER_ID.
  function withFlagsForVariables(query) {
    return query.replace(/\bEXTERNAL_DNS_(\w+)/g, (_, name) => `--${name.toLowerCase().replaceAll("_", "-")}`);
  }

  // Returns the name that a query asks for, or "". People paste a name with its value, as in "sources.enabled=true".
  function findName(query) {
    const words = splitWords(query.replace(/[=:].*/, "")).filter(word => /\w/.test(word));
    if (words.length === 1 && /[-./_]|^[a-z]+[A-Z]/.test(words[0])) {
      return words[0];
    }
    // Among other words, "cert-manager" is only a word.
    return words.find(word => word.startsWith("--") || word.includes(".io/")) ?? "";
  }

  // Returns a query without the signs that the theme takes for operators. It then finds each page with a part of the name.
  function asPlainWords(query) {
    const words = query.match(/\w+/g);
    const parts = splitCamelCase(query).match(/\w+/g);
    return [...new Set([...words, ...parts])].join(" ");
  }

  function rate(section, name) {
    const normal = normalize(name);
    const fits = known => known === normal || (known.endsWith("-*") && normal.startsWith(known.slice(0, -1)));
    const hasSpelling = section.spelled.has(name) || section.spelled.has(`--${name}`);
    if (section.explained.some(fits)) {
      return hasSpelling ? EXPLAINS + 1 : EXPLAINS;
    }
    // Among the pages that only use a name, the weights of search.py put the guides first.
    if (hasSpelling) {
      return HAS_SPELLING + section.entry.boost;
    }
    return section.mentioned.has(normal) ? HAS_OTHER_SPELLING + section.entry.boost : 0;
  }

  // The theme's results are pages, each a list of its sections. Sorting is stable, so equal ones keep the theme's order.
  function reorder(pages, name) {
    const ratings = new Map(sections.map(section => [section.entry.location, rate(section, name)]));
    const ratingOf = item => ratings.get(item.location);
    for (const items of pages) {
      const highestScore = items[0].score;
      items.sort((first, second) => ratingOf(second) - ratingOf(first));
      // The theme folds away the sections that score less than the first.
      if (ratingOf(items[0]) > 0) {
        items[0].score = highestScore + 1;
      }
    }
    pages.sort((first, second) => ratingOf(second[0]) - ratingOf(first[0]));
  }

  // This listener runs before the theme's, which gets the same message.
  addEventListener("message", ({data: message}) => {
    if (message.type === SETUP) {
      sections.push(...message.data.docs.map(readSection));
    } else if (message.type === QUERY) {
      const query = withFlagsForVariables(message.data);
      wanted = findName(query);
      message.data = wanted ? asPlainWords(query) : query;
    }
  });

  const send = self.postMessage.bind(self);
  self.postMessage = message => {
    if (message.type === RESULT && wanted) {
      reorder(message.data.items, wanted);
    }
    send(message);
  };
}
