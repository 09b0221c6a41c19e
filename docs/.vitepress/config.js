import { readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { defineConfig } from 'vitepress'

// The URL under which the repository's files can be browsed.
const sources = process.env.KAPTAN_SOURCES

// The sidebar is the index page: one group per section, one item per list entry.
function sidebar() {
  const index = readFileSync(new URL('../README.md', import.meta.url), 'utf8')
  return index.split(/^## /m).slice(1).map((section) => ({
    text: section.split('\n', 1)[0],
    collapsed: true,
    items: [...section.matchAll(/^- (?:Tutorial: )?\[(.+?)\]\((.+?)\.md\)/gm)].map(([, text, page]) => ({
      text,
      link: '/' + page.replace(/README$/, ''),
    })),
  }))
}

// The pages are written to be read in the repository. This adapts their links to the site.
function repositoryLinks(md) {
  md.core.ruler.push('repository-links', ({ tokens, env }) => {
    const inline = tokens.flatMap((token) => token.children ?? [])
    inline.forEach((link, position) => {
      const href = link.type === 'link_open' ? link.attrGet('href') : null
      if (!href || /^(#|\w+:)/.test(href)) return
      const target = posix.join('docs', posix.dirname(env.relativePath ?? ''), href)
      if (/^docs\/.*\.md(#|$)/.test(target)) {
        link.attrSet('href', href.replace(/README\.md/, 'index.md'))
      } else if (sources) {
        link.attrSet('href', `${sources}/${target}`)
      } else {
        const close = inline.slice(position).find((token) => token.type === 'link_close')
        link.type = close.type = 'text'
      }
    })
  })
}

export default defineConfig({
  title: 'Kaptan',
  description: 'A Kubernetes-compatible control plane and node agent for the JVM',
  rewrites: { 'README.md': 'index.md', 'adr/README.md': 'adr/index.md' },
  markdown: { config: repositoryLinks },
  themeConfig: {
    search: { provider: 'local' },
    nav: [
      { text: 'Getting started', link: '/tutorials/getting-started' },
      { text: 'CLI', link: '/reference/cli' },
      { text: 'Configuration', link: '/reference/configuration' },
    ],
    sidebar: sidebar(),
  },
})
