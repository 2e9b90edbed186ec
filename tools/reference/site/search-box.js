// Fills TypeDoc's search dialog. TypeDoc's own search matches each word as a substring of whole pages, so a question
// matches nearly everything. This ranks sections with BM25. It has no imports, because file:// blocks modules.

/** @import { Entry } from "./search-entries.mjs" */

const STOP_WORDS = new Set(
  "a an and are be can do does for how i if in is it my of on or per should the to what when where which why with".split(
    " ",
  ),
);
const TITLE_WEIGHT = 4;
const CONTEXT_WEIGHT = 2;
const TYPICAL_WORDS = 120;
const MAX_RESULTS = 15;
const MAX_ENTRIES_OF_RARE_WORD = 2;
/** Such as "UTF-8", "HTTP/2" and "OAuth 2". */
const LINKED_WORDS = /\b(\w+)(?:[-./]| (?=\d))(?=(\w+))/gu;
/** Also "health check". Pairing every word of the text would double the index, so this is for headings. */
const ADJACENT_WORDS = /\b(\w+)[-./ ](?=(\w+))/gu;

/** @param {string} text */
const wordsOf = (text) => (text.toLowerCase().match(/\w+/gu) ?? []).filter((word) => !STOP_WORDS.has(word));

/** Returns a word's stem, so that "retries" matches "retry". @param {string} word */
const termOf = (word) =>
  word
    .replace(/ie[sd]$/u, "y")
    .replace(/(?<=\w{3})(ings?|e[sd]?|(?<!s)s)$/u, "")
    .replace(/([a-z])\1$/u, "$1");

/** Also returns the parts of names such as `maxCrashes`, `OAuth2Options` and `PULSEWIRE_REFUSED`. @param {string} text */
function indexedWordsOf(text) {
  const names = text.match(/\b\w*([a-z\d][A-Z]|_)\w*/gu) ?? [];
  return wordsOf(`${text} ${names.join(" ").replaceAll(/(?<=[a-z\d])(?=[A-Z])|_/gu, " ")}`);
}

/** Joins each word to the next, so that "nextjs" matches "Next.js". @param {string} text @param {RegExp} pairs */
const compoundsOf = (text, pairs) =>
  [...text.matchAll(pairs)].map(([, first, next]) => `${first}${next}`.toLowerCase());

/** @type {Set<string>} */
const knownWords = new Set();

/** Maps each term to its weighted frequency in each entry. @type {Map<string, Map<Entry, number>>} */
const frequencies = new Map();

/** @param {Entry} entry */
function addToIndex(entry) {
  /** @param {string[]} words @param {string[]} compounds @param {number} weight */
  const add = (words, compounds, weight) => {
    for (const word of words) knownWords.add(word);
    for (const term of [...words, ...compounds].map(termOf)) {
      const counts = frequencies.get(term) ?? new Map();
      frequencies.set(term, counts.set(entry, (counts.get(entry) ?? 0) + weight));
    }
  };
  const body = indexedWordsOf(entry.text);
  const context = entry.keywords ?? entry.parent;
  add(body, compoundsOf(entry.text, LINKED_WORDS), 2 / (1 + Math.max(0.5, body.length / TYPICAL_WORDS)));
  add(indexedWordsOf(entry.title), compoundsOf(entry.title, ADJACENT_WORDS), TITLE_WEIGHT);
  add(indexedWordsOf(context), compoundsOf(context, ADJACENT_WORDS), CONTEXT_WEIGHT);
}

/**
 * A rare word, or one that no page spells this way, also matches as a prefix. It may be unfinished, like "dedup".
 * @param {string} term
 */
function entriesWith(term) {
  const counts = new Map(frequencies.get(term));
  const completions = [...knownWords].filter((word) => word.startsWith(term)).map(termOf);
  if (counts.size > MAX_ENTRIES_OF_RARE_WORD && completions.includes(term)) return counts;
  for (const completion of new Set(completions)) {
    for (const [entry, count] of frequencies.get(completion) ?? []) {
      counts.set(entry, Math.max(count, counts.get(entry) ?? 0));
    }
  }
  return counts;
}

/** Returns the best entry of each of the best pages. @param {Entry[]} entries @param {string} query */
function search(entries, query) {
  if (frequencies.size === 0) entries.forEach(addToIndex);
  /** @type {Map<Entry, number>} */
  const scores = new Map();
  // A plain word such as "retry" is also the name of many properties, which must not displace the guides.
  const name = /[A-Z]|\(\)/u.test(query) ? query.replaceAll(/^(\w+\.)+|\(\)$/gu, "") : undefined;
  for (const counts of [...new Set(wordsOf(query).map(termOf))].map(entriesWith)) {
    const rarity = Math.log(1 + entries.length / counts.size);
    for (const [entry, count] of counts) {
      const weight = entry.title === name ? 2 * entry.weight : entry.weight;
      scores.set(entry, (scores.get(entry) ?? 0) + (weight * rarity * count) / (count + 1.5));
    }
  }
  const seen = new Set();
  return [...scores]
    .sort((a, b) => b[1] - a[1])
    .map(([entry]) => entry)
    .filter(({ url }) => !seen.has(url.split("#")[0]) && seen.add(url.split("#")[0]))
    .slice(0, MAX_RESULTS);
}

/** Returns the paragraph or table row that has the most of the query's terms. @param {Entry} entry @param {string} query */
function excerpt({ text }, query) {
  const wanted = wordsOf(query).map(termOf);
  const lines = text.split("\n");
  const hits = lines.map((line) => {
    const terms = indexedWordsOf(line).map(termOf);
    return wanted.filter((term) => terms.includes(term)).length;
  });
  return lines[hits.indexOf(Math.max(...hits))];
}

function showResults() {
  /** @type {Entry[] | undefined} */
  const entries = Reflect.get(window, "searchEntries");
  const [input, list, status] = ["input", "results", "status"].map((id) => document.getElementById(`tsd-search-${id}`));
  if (!(entries && input instanceof HTMLInputElement && list && status)) return;
  const query = input.value.trim();
  const results = query === "" ? [] : search(entries, query);
  const items = results.map(
    (entry, position) => `<li id="result-${position}" role="option" aria-selected="${position === 0}">
      <a tabindex="-1" href="${document.documentElement.dataset["base"]}${entry.url}"><span class="text">
        <b>${entry.title}</b> <span class="parent">${entry.parent}</span><small>${excerpt(entry, query)}</small>
      </span></a></li>`,
  );
  list.innerHTML = items.join("");
  list.scrollTop = 0;
  input.setAttribute("aria-activedescendant", list.firstElementChild?.id ?? "");
  status.textContent = query !== "" && results.length === 0 ? "No results" : "";
}

document.getElementById("tsd-search-input")?.addEventListener("input", showResults);
document.getElementById("tsd-search-script")?.addEventListener("load", showResults);
// A result on the current page loads nothing, so the dialog would stay open.
document.getElementById("tsd-search-results")?.addEventListener("click", () => {
  document.getElementById("tsd-search")?.dispatchEvent(new Event("cancel"));
});
showResults();
